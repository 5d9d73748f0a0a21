# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['seal_faults', 'journey', 'keepers_added', 'keep', 'number', 'send', 'keepers_tried',
  'plugged', 'holdings', 'in_queue', 'quiet', 'statement', 'in_sleep', 'scrub', 'tell_page']
main_tests = ['in_verdict', 'in_again', 'in_lists', 'in_touched', 'in_clear', 'out_files',
  'out_subsets', 'out_salvage', 'keeper_conflicts', 'record', 'heirs', 'in_unplug', 'windows']
asan_tests = ['in_bad', 'in_hidden', 'in_reports', 'in_twice', 'in_part', 'in_room', 'in_on_card',
  'out_short', 'out_strange', 'out_earlier', 'out_flood', 'in_small', 'out_keys', 'out_named',
  'look', 'junk_votes', 'consent', 'closing', 'people', 'syncs', 'quorum_attacks', 'quorum_dealer',
  'revoked', 'voice', 'vigil', 'release', 'asked', 'back', 'words_typed', 'out_cut', 'makers',
  'statement_author', 'out_hostile', 'seized', 'in_unplug', 'mail']
tsan_tests = ['in_lanes', 'in_hunt_lanes', 'journey', 'keepers_added', 'keep', 'send', 'holdings',
  'in_queue', 'quiet', 'in_sleep']
long_tests = ['repair', 'repair_worlds',
  'in_deceived', 'in_again_safe', 'in_card', 'out_hand_over', 'heirs_voice', 'out_long',
  'one_key', 'out_liars', 'in_clips', 'in_last', 'buffers', 'out_memory', 'homes',
  'in_many', 'in_again_many', 'in_lanes', 'in_hunt_lanes', 'later_lockers']
fault_tests = ['in_hunt', 'in_killed', 'in_faults', 'out_kill', 'quorum_faults', 'in_kill',
  'in_again_faults', 'seized_kill', 'in_unplug_hunt', 'windows_cuts', 'apart_faults']
unfilled = ['repair', 'repair_worlds', 'out_memory',
  'in_clips', 'in_last', 'in_faults', 'in_again_faults', 'in_hunt', 'in_hunt_lanes',
  'in_kill', 'in_killed', 'in_many', 'in_again_many', 'in_card', 'in_lanes', 'out_kill',
  'out_subsets', 'out_liars', 'out_hostile', 'out_files', 'quorum_faults', 'quorum_attacks',
  'homes', 'people', 'one_key', 'later_lockers', 'out_salvage', 'seized_kill',
  'in_unplug', 'in_unplug_hunt', 'windows', 'windows_cuts', 'apart_faults']

lost_pages = executable('test_api_lost_pages', 'test_lost_pages.c', include_directories: '..',
  dependencies: module_dep[module], c_args: unoptimised, link_with: xml_direct,
  link_args: '-Wl,--wrap=sl_paged_read')
test('api lost_pages', lost_pages, protocol: 'tap', suite: 'faults', timeout: 3000,
  env: {'MALLOC_PERTURB_': '0'})
