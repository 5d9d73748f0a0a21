# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'camera.c',
  'camera_index.c',
  'camera_patterns.c',
  'camera_remarks.c',
  'card.c',
  'proxy_pairs.c',
  'clip_kind.c',
  'clip_parts.c',
  'content_hash.c',
  'unread_data.c',
  'digests.c',
  'file_list.c',
  'filler.c',
  'folder_listing.c',
  'identity.c',
  'identity_legacy.c',
  'is_card.c',
  'leave_out.c',
  'links.c',
  'keeper_folder.c',
  'key_search.c',
  'notices.c',
  'os_files.c',
  'placeholders.c',
  'read_errors.c',
  'read_first.c',
  'read_second.c',
  'virtual.c',
  'walk.c',
  'xxh128.c',
  'xxh128_avx2.c',
)
if host_machine.cpu_family() == 'x86_64'
  wide = static_library('sl_card_avx2', 'xxh128_avx2.c', c_args: '-mavx2',
    include_directories: '..', dependencies: below)
  below += declare_dependency(link_with: wide)
endif
