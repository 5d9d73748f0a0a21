# SPDX-License-Identifier: GPL-3.0-or-later
# The verbs. build.c is made anew when the commit changes; a tarball without git says "release".
fill = configuration_data({
  'VCS_TAG': '@VCS_TAG@',
  'COMPILER': cc.get_id() + ' ' + cc.version(),
  'SODIUM': dependency('libsodium').version(),
  'OPENSSL': dependency('libcrypto').version(),
  'GCRYPT': dependency('libgcrypt').version(),
  'ZSTD': dependency('libzstd').version(),
  'ISAL': dependency('libisal').version(),
  'LOCALE_DIR': get_option('prefix') / get_option('localedir'),
})
build_c = vcs_tag(
  input: configure_file(input: 'build.c.in', output: 'build.c.in', configuration: fill),
  output: 'build.c', fallback: 'release',
  command: ['git', '-C', meson.project_source_root(), 'describe', '--tags', '--always', '--dirty',
            '--abbrev=12'])
sources = files('answer.c', 'args.c', 'bar.c', 'carry.c', 'cmd_acks.c', 'cmd_alive.c',
  'cmd_approve.c', 'cmd_cards.c', 'cmd_check.c', 'cmd_entry.c', 'cmd_hand_over.c', 'cmd_help.c',
  'cmd_home.c', 'cmd_init.c', 'cmd_invite.c', 'cmd_keep.c', 'cmd_keeper.c', 'cmd_kit.c',
  'cmd_letter.c', 'letter_names.c',
  'cmd_locker.c', 'cmd_ls.c', 'cmd_mhl.c', 'cmd_mount.c', 'cmd_offload.c', 'cmd_open.c',
  'cmd_order.c', 'cmd_passphrase.c', 'cmd_person.c', 'cmd_record.c', 'cmd_refuse.c',
  'cmd_rehearse.c', 'cmd_release.c', 'cmd_report.c', 'cmd_requests.c', 'cmd_restore.c', 'cmd_say.c',
  'cmd_scrub.c', 'cmd_seal.c', 'cmd_send.c', 'cmd_status.c', 'cmd_trustee.c', 'cmd_unseal.c',
  'cmd_voice.c', 'cmd_web.c',
  'come_back.c', 'elsewhere.c', 'everybody.c', 'find_card.c', 'invitation.c',
  'keepers.c', 'key_words.c', 'line.c', 'meant.c', 'only_key.c', 'order.c', 'out.c', 'panel.c',
  'people.c', 'plan.c', 'question.c', 'raids.c', 'record_add.c', 'record_page.c', 'record_show.c',
  'record_sort.c', 'record_verify.c',
  'release_film.c', 'request_text.c', 'signals.c', 'talk.c', 'text_line.c',
  'tongue.c', 'verbs.c', 'verified.c', 'wrap.c', 'yes.c') + [build_c]
