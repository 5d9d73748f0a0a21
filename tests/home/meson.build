# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['power_cut', 'drawer', 'proxy_state', 'issued_pages', 'opened', 'packing_list',
  'passphrase', 'scratch', 'sealed', 'state', 'swap', 'vault', 'vault_quorum']
fuzzers = ['later_locker', 'packing_list', 'state', 'vault']
long_tests = ['keys'] # what makes passphrases slow to guess makes this slow
