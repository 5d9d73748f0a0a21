# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['access', 'contract', 'dir', 'dir_find', 'dir_proof', 'disks', 'prefix_index',
              'hostile_process', 'multistatus', 'names', 's3', 's3_sign', 'address_forms']
asan_tests = ['dav', 'dav_claim', 'sftp', 'sftp_agent', 'sftp_sleep',
              'sftp_ways'] # Debian's Apache and sshd
long_tests = ['contract_bad'] # our daemon and two stores, behind servers that break promises
long_tests += ['s3_ceph', 'contract_far'] # every kind of server, Debian's Ceph among them
fuzzers = ['access', 'multistatus', 'remote_replies', 's3_page', 'error_page', 'pasted_address']
