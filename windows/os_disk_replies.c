/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decodes which disks hold a volume, how a disk is connected, and which partitions it has.
 */
#include "os_disk_replies.h"

#include "os.h"

#include <stdio.h>
#include <winioctl.h>

#define MBR_EFI 0xef

/* These are the values of Windows' STORAGE_BUS_TYPE. The headers of mingw-w64 lack the newer
 * ones. */
enum {
    BUS_SCSI = 1,
    BUS_ATAPI,
    BUS_ATA,
    BUS_1394,
    BUS_USB = 7,
    BUS_RAID,
    BUS_SAS = 10,
    BUS_SATA,
    BUS_SD,
    BUS_MMC,
    BUS_NVME = 17,
    BUS_UFS = 19
};

size_t nt_decode_volume_extents(struct sl_view reply, struct nt_extent ret[NT_EXTENTS_MAX])
{
    struct sl_cur cur = sl_cur_over(reply);
    VOLUME_DISK_EXTENTS header = { 0 };

    sl_cur_copy(&cur, (uint8_t *)&header, offsetof(VOLUME_DISK_EXTENTS, Extents));
    if (cur.failed || header.NumberOfDiskExtents > NT_EXTENTS_MAX)
        return 0;
    for (size_t i = 0; i < header.NumberOfDiskExtents; i++) {
        DISK_EXTENT extent = { 0 };
        sl_cur_copy(&cur, (uint8_t *)&extent, sizeof extent);
        if (cur.failed || extent.ExtentLength.QuadPart <= 0)
            return 0;
        ret[i] = (struct nt_extent){ extent.DiskNumber, (uint64_t)extent.StartingOffset.QuadPart,
                                     (uint64_t)extent.ExtentLength.QuadPart };
    }
    return header.NumberOfDiskExtents;
}

struct nt_drive nt_decode_drive_properties(struct sl_view reply)
{
    struct sl_cur cur = sl_cur_over(reply);
    STORAGE_DEVICE_DESCRIPTOR device = { 0 };

    sl_cur_copy(&cur, (uint8_t *)&device, offsetof(STORAGE_DEVICE_DESCRIPTOR, RawPropertiesLength));
    switch (cur.failed ? 0 : (int)device.BusType) {
    case BUS_1394:
    case BUS_USB:
    case BUS_SD:
    case BUS_MMC: return (struct nt_drive){ .physical = true, .removable = true };
    case BUS_SCSI:
    case BUS_ATAPI:
    case BUS_ATA:
    case BUS_RAID:
    case BUS_SAS:
    case BUS_SATA:
    case BUS_NVME:
    case BUS_UFS: return (struct nt_drive){ .physical = true, .removable = device.RemovableMedia };
    default: return (struct nt_drive){ 0 };
    }
}

static bool is_reserved_partition(const PARTITION_INFORMATION_EX *partition)
{
    static const GUID types[] = {
        /* These types are the EFI system partition and the Microsoft reserved partition. */
        { 0xc12a7328, 0xf81f, 0x11d2, { 0xba, 0x4b, 0x00, 0xa0, 0xc9, 0x3e, 0xc9, 0x3b } },
        { 0xe3c9e316, 0x0b5c, 0x4db8, { 0x81, 0x7d, 0xf9, 0x2d, 0xf0, 0x02, 0x15, 0xae } },
    };

    if (partition->PartitionStyle == PARTITION_STYLE_MBR)
        return partition->Mbr.PartitionType == MBR_EFI;
    return IsEqualGUID(&partition->Gpt.PartitionType, &types[0]) ||
           IsEqualGUID(&partition->Gpt.PartitionType, &types[1]);
}

/* An MBR layout also lists its empty rows, and the containers of logical partitions. */
static bool is_data_partition(const PARTITION_INFORMATION_EX *partition)
{
    return partition->PartitionLength.QuadPart > 0 &&
           (partition->PartitionStyle != PARTITION_STYLE_MBR ||
            !IsContainerPartition(partition->Mbr.PartitionType));
}

ssize_t nt_decode_partition_layout(struct sl_view reply, struct nt_extent file_extent,
                                   struct sl_os_volume *ret, size_t max)
{
    struct sl_cur cur = sl_cur_over(reply);
    DRIVE_LAYOUT_INFORMATION_EX header = { 0 };
    size_t count = 0;
    bool found = false;

    sl_cur_copy(&cur, (uint8_t *)&header, offsetof(DRIVE_LAYOUT_INFORMATION_EX, PartitionEntry));
    for (DWORD i = 0; i < header.PartitionCount && !cur.failed && count < max; i++) {
        PARTITION_INFORMATION_EX partition = { 0 };
        sl_cur_copy(&cur, (uint8_t *)&partition, sizeof partition);
        if (!is_data_partition(&partition))
            continue;
        struct sl_os_volume *volume = &ret[count++];
        *volume = (struct sl_os_volume){
            .bytes = (uint64_t)partition.PartitionLength.QuadPart,
            .holds_file = (uint64_t)partition.StartingOffset.QuadPart == file_extent.offset,
            .reserved = is_reserved_partition(&partition),
        };
        (void)snprintf(volume->name, sizeof volume->name, "disk%up%u", file_extent.disk,
                       (unsigned)count);
        found |= volume->holds_file;
    }
    if (cur.failed || !found)
        return -1;
    /* A single volume at offset 0 means that the disk has no partition table, which is reported as
     * 0. */
    return count == 1 && file_extent.offset == 0 ? 0 : (ssize_t)count;
}
