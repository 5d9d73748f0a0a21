# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['seal_faults', 'journey', 'in_lanes', 'in_hunt_lanes', 'keepers_added', 'keep',
  'number', 'send', 'keepers_tried', 'plugged', 'holdings', 'in_queue', 'quiet',
  'statement', 'in_sleep',
  'scrub', 'tell_page']
slow_tests = ['in_bad', 'in_hidden', 'in_lists', 'in_reports', 'in_verdict', 'in_twice', 'in_again',
              'in_again_safe', 'in_deceived', 'in_part', 'in_room', 'in_on_card', 'in_card',
              'in_touched', 'out_short', 'out_subsets', 'out_strange', 'out_earlier', 'out_files',
              'out_flood', 'in_small', 'out_keys', 'out_hand_over', 'out_named', 'look',
              'junk_votes', 'keeper_conflicts', 'consent',
              'record', 'closing', 'people', 'syncs', 'quorum_attacks', 'quorum_dealer', 'revoked',
              'voice', 'vigil', 'release', 'asked', 'back', 'heirs', 'heirs_voice', 'in_clear',
              'words_typed', 'out_cut', 'out_long', 'makers', 'one_key', 'statement_author']
unfilled = ['in_clips', 'in_last',
            'in_faults', 'in_again_faults', 'in_hunt', 'in_hunt_lanes', 'in_kill', 'in_killed',
            'in_many', 'in_again_many', 'in_card', 'in_lanes', 'out_kill', 'out_subsets',
            'out_liars', 'out_hostile', 'out_files', 'quorum_faults', 'quorum_attacks', 'homes',
            'people', 'one_key']
long_tests = ['in_clips', 'in_last',
              'buffers', 'in_faults', 'in_again_faults', 'in_hunt', 'in_kill', 'out_kill',
              'out_memory', 'quorum_faults', 'homes']
wide_tests = ['out_hostile', 'out_liars']
heavy_tests = ['in_killed', 'in_many', 'in_again_many']
