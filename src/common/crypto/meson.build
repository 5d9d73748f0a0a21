# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('aead.c', 'aead_gcrypt.c', 'aead_openssl.c', 'age_header.c', 'age_keys.c',
  'age_parse.c', 'age_payload.c', 'age_reader.c', 'age_scrypt.c', 'age_whole.c', 'age_writer.c',
  'age_x25519.c', 'armor.c', 'at_work.c', 'bech32.c', 'certificate.c', 'derive.c', 'digest.c',
  'group.c', 'keyring.c', 'md5.c', 'paper.c', 'rsa.c', 'secret.c', 'sign.c', 'ssh_sign.c',
  'stamp.c', 'start.c', 'tls_pin.c', 'word_list.c', 'words.c')
