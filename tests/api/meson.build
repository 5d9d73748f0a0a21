# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['seal_faults', 'journey', 'keepers_added', 'keep', 'number', 'send', 'keepers_tried',
  'plugged_disks', 'status_shards', 'offload_queue', 'stalled_keeper', 'statement', 'offload_sleep',
  'scrub', 'testimony_page']
main_tests = ['in_verdict', 'in_again', 'in_lists', 'in_touched', 'offload_clear', 'out_files',
  'out_subsets', 'restore_salvage', 'keeper_conflicts', 'testimony', 'new_trustees',
  'offload_guided', 'offload_guided_proxies', 'packing_journal', 'windows', 'pace',
  'offload_absent', 'offload_sets']
asan_tests = ['packing_lists', 'offload_evening', 'offload_update',
  'offload_damaged_card', 'offload_hidden_data', 'in_reports', 'in_twice', 'in_part',
  'in_room', 'in_on_card', 'restore_long_names', 'out_strange', 'out_earlier', 'out_flood',
  'offload_proxy_clips', 'out_keys', 'restore_selection', 'random_access', 'journal_flood',
  'consent', 'closing', 'people', 'syncs', 'quorum_attacks', 'quorum_dealer', 'revoked', 'voice',
  'check_in', 'release', 'signing_requests', 'recovery', 'recovery_phrase', 'restore_parts',
  'missing_parts', 'acknowledgements',
  'new_administrator', 'statement_author', 'out_hostile', 'seized', 'offload_guided', 'mail']
tsan_tests = ['in_lanes', 'in_hunt_lanes', 'journey', 'keepers_added', 'keep', 'send',
  'status_shards', 'offload_queue', 'stalled_keeper', 'offload_sleep', 'offload_batches']
long_tests = ['repair', 'repair_worlds', 'in_deceived', 'in_again_safe', 'in_card', 'hand_over',
  'new_trustees_signers', 'restore_long_journal', 'one_stolen_key', 'out_liars',
  'offload_clip_metadata', 'offload_killed_at_end', 'buffers', 'out_memory', 'homes', 'in_many',
  'in_again_many', 'in_lanes', 'in_hunt_lanes', 'later_lockers', 'offload_batches']
fault_tests = ['receive_faults', 'parcels_power_cuts',
  'in_hunt', 'in_killed', 'in_faults', 'out_kill', 'quorum_faults', 'in_kill',
  'in_again_faults', 'seized_kill', 'key_work', 'offload_guided_simulator', 'windows_power_cuts',
  'separated_keepers_faults']
unfilled = ['receive_faults', 'parcels_power_cuts',
  'repair', 'repair_worlds', 'out_memory', 'offload_clip_metadata',
  'offload_killed_at_end', 'in_faults', 'in_again_faults', 'in_hunt', 'in_hunt_lanes', 'in_kill',
  'in_killed', 'in_many', 'in_again_many', 'in_card', 'in_lanes', 'out_kill', 'out_subsets',
  'out_liars', 'out_hostile', 'out_files', 'quorum_faults', 'quorum_attacks', 'homes', 'people',
  'one_stolen_key', 'later_lockers', 'restore_salvage', 'seized_kill', 'key_work', 'offload_guided',
  'offload_guided_simulator', 'windows', 'windows_power_cuts', 'separated_keepers_faults',
  'offload_guided_proxies', 'packing_journal', 'offload_batches']

fault_tests += ['counterfeit', 'send_parcels', 'update']
unfilled += ['counterfeit', 'offload_absent', 'offload_evening', 'offload_update', 'send_parcels',
  'update']

fault_tests += ['offload_interrupted', 'offload_resumed']
unfilled += ['offload_interrupted', 'offload_resumed']
# For fake/key_watch.h and simulator_open_part.h.
key_watch = '-Wl,--wrap=sl_aead_seal,--wrap=sl_hkdf_sha256,--wrap=sl_part_read'
key_watch += ',--wrap=sl_age_range_decrypt_unverified'
link_args_of = {'in_hunt': key_watch, 'offload_guided_simulator': key_watch,
  'offload_interrupted': key_watch,
  'offload_resumed': ['-Wl,--wrap=sl_unplug_mark_session_checksummed']}

paged_table_faults = executable('test_api_paged_table_faults', 'test_paged_table_faults.c',
  include_directories: '..', dependencies: module_dep[module], c_args: unoptimised,
  link_with: xml_direct, link_args: '-Wl,--wrap=sl_paged_read')
test('api paged_table_faults', paged_table_faults, protocol: 'tap', suite: 'faults', timeout: 3000,
  env: {'MALLOC_PERTURB_': '0'})
offload_guided_work = executable('test_api_offload_guided_work', 'test_offload_guided_work.c',
  include_directories: '..', dependencies: libraries, link_with: xml_direct,
  link_args: '-Wl,--wrap=sl_sha256_update')
test('api offload_guided_work', offload_guided_work, protocol: 'tap', suite: 'faults',
  timeout: 3000, env: {'MALLOC_PERTURB_': '0'})
fuzzers = ['resume_note']
