/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Saves the plaintext of received age files in one folder: an archive is unpacked, and anything
 * else becomes a file. Of several sendings, each gets a subfolder. The folder is created only when
 * the first plaintext has been decrypted.
 */
#pragma once

#include "file_commands/piece_list.h"
#include "restore/unpack.h"

/* Initialise the first five members. */
struct sl_received_content {
    struct sl *sl;
    const char *folder;
    const struct sl_piece_list *list;
    struct sl_pieces_opened *result;
    struct sl_progress *progress;
    uint64_t block_end; /* what `progress` will have done after the plaintext that is being put */
    struct sl_reporter reporter;
    struct sl_unpacker *unpacker;
    bool has_several; /* age files, whose senders may differ */
    struct {          /* the current age file */
        const struct sl_piece *piece;
        bool has_begun, is_tar, in_contact;
        uint64_t members, files, bytes;
        struct sl_tar_reader tar;
        size_t contact_len;
        char contact[sizeof((struct sl_pieces_opened *)NULL)->reply_contact];
    } file;
};
void sl_received_content_clear(struct sl_received_content *c);

/* Begins the age file whose pieces begin at index `first` of the list, or begins it again. */
void sl_received_content_begin(struct sl_received_content *c, size_t first);
/* The first call for a file must have all of its first chunk. */
sl_rc sl_received_content_put(struct sl_received_content *c, struct sl_view plaintext,
                              struct sl_err *err);
/* Call it only if the whole age file was authentic. */
sl_rc sl_received_content_end(struct sl_received_content *c, struct sl_err *err);
/* Call it after the last age file. Only this removes the marks of an incomplete folder. */
sl_rc sl_received_content_finish(struct sl_received_content *c, struct sl_err *err);
