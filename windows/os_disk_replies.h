/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decodes the replies of Windows' disk drivers. The functions are pure. A reply that is short or
 * all zeros means "unknown": a call that succeeded is no evidence.
 */
#pragma once

#include "base/os.h"

#define NT_EXTENTS_MAX 8u

/* A contiguous part of a volume on one disk. */
struct nt_extent {
    uint32_t disk;
    uint64_t offset, bytes;
};

struct nt_drive {
    bool physical; /* false for an image file, Storage Spaces, iSCSI, or an unknown bus */
    bool removable;
};

/* Decodes the reply to IOCTL_VOLUME_GET_VOLUME_DISK_EXTENTS. Returns the count, or 0 if unknown. */
size_t nt_decode_volume_extents(struct sl_view reply, struct nt_extent ret[NT_EXTENTS_MAX]);

/* Decodes the reply to IOCTL_STORAGE_QUERY_PROPERTY for StorageDeviceProperty. */
struct nt_drive nt_decode_drive_properties(struct sl_view reply);

/* Decodes the reply to IOCTL_DISK_GET_DRIVE_LAYOUT_EX for the disk that holds `file_extent`.
 * Returns the same as os->volumes(). */
ssize_t nt_decode_partition_layout(struct sl_view reply, struct nt_extent file_extent,
                                   struct sl_os_volume *ret, size_t max);
