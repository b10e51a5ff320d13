# What differs from the defaults of the chart in the tests. There is no Envoy, and no helper that enters the host.
image: {override: "localhost/cilium:1"}
operator:
  image: {override: "localhost/cilium:1"}
  replicas: 1
  extraEnv: [{name: AWS_EC2_METADATA_DISABLED, value: "true"}]
securityContext: {privileged: true}
cgroup: {autoMount: {enabled: false}}
sysctlfix: {enabled: false}
envoy: {enabled: false}
l7Proxy: false
hubble: {enabled: false}
