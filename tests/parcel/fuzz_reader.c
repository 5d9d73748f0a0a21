/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a file that is read as a parcel. Each input is also read with zeros after it, so
 * that a short input can contain a whole object.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
#include "fuzz/memory_file.h"
#include "parcel/reader.h"

/* Returns the position of the next parcel in a tar file, or 0. */
static uint64_t read_parcel_at(struct memory_file file, uint64_t position)
{
    static uint8_t content[SL_SHARD_BYTES];
    const struct sl_os os = memory_file_os(&file);
    SL_AUTO_CLEAR(parcel_reader) reader = { 0 };

    if (sl_parcel_reader_open_at(&os, SL_OS_CWD, "input", position, &reader, NULL) != SL_OK ||
        reader.whole_count > reader.label.object_count)
        abort();
    if (reader.type == SL_PARCEL_FILE_PARCEL && !reader.label_damaged &&
        !sl_parcel_head_is_valid(&reader.label.head))
        abort();
    for (size_t i = 0; i < reader.label.object_count; i++)
        if (sl_parcel_reader_read_object(&reader, i, content, NULL) == SL_OK &&
            i >= reader.whole_count)
            abort();
    return reader.next_position;
}

static void read_as_parcel(struct memory_file file)
{
    for (uint64_t at = 0, next = 0; (next = read_parcel_at(file, at)) != 0; at = next)
        if (next <= at)
            abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    read_as_parcel((struct memory_file){ { data, size }, size });
    read_as_parcel((struct memory_file){ { data, size }, size + SL_STORED_ENTRY_BYTES });
    return 0;
}
