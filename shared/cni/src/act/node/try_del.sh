# Calls a CNI plugin to disconnect a pod that does not exist. By the CNI specification that succeeds, and changes nothing.
# The input has three lines: the folders of the plugins, the plugin, and its configuration.
IFS= read -r CNI_PATH
IFS= read -r plugin
CNI_CONTAINERID=kubectl-upkeep-$(cat /proc/sys/kernel/random/uuid)
export CNI_PATH CNI_CONTAINERID CNI_COMMAND=DEL CNI_IFNAME=eth0 CNI_NETNS=
export CNI_ARGS="IgnoreUnknown=1;K8S_POD_NAMESPACE=kube-system;K8S_POD_NAME=$CNI_CONTAINERID"
program=$(PATH=$CNI_PATH && command -v "$plugin") || { echo "the plugin $plugin is not in $CNI_PATH" && exit 1; }
"$program"
