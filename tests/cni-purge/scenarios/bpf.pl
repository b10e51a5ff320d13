# Creates a BPF program or map, and pins it: `program NAME FILE`, `map NAME FILE`. tc and bpftool only load programs from object
# files, for which a compiler would be needed.
use strict;
use Config;

# The number of the system call on x86_64 and on other machines. The kernel keeps 15 bytes of a name.
my $number = $Config{archname} =~ /^x86_64/ ? 321 : 280;

sub bpf {
	my ($command, $attributes) = @_;
	my $result = syscall($number, $command, $attributes, length $attributes);
	die "bpf command $command: $!\n" if $result < 0;
	return $result;
}

my ($kind, $name, $file) = @ARGV;
$name = substr $name, 0, 15;
my $created;
if ($kind eq 'map') {
	# An array with one element of 4 bytes.
	$created = bpf(0, pack 'L7a16', 2, 4, 4, 1, 0, 0, 0, $name);
} elsif ($kind eq 'socket') {
	# For a cgroup. It allows each new socket: `r0 = 1; exit`.
	my ($code, $license) = (pack('CCsl' x 2, 0xb7, 0, 0, 1, 0x95, 0, 0, 0), 'GPL');
	$created = bpf(5, pack 'L2p2L2QL2a16', 9, 2, $code, $license, 0, 0, 0, 0, 0, $name);
} else {
	# It returns TC_ACT_UNSPEC: `r0 = -1; exit`.
	my ($code, $license) = (pack('CCsl' x 2, 0xb7, 0, 0, -1, 0x95, 0, 0, 0), 'GPL');
	$created = bpf(5, pack 'L2p2L2QL2a16', 3, 2, $code, $license, 0, 0, 0, 0, 0, $name);
}
bpf(6, pack 'pL2', $file, $created, 0);
