/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A film's folder as a festival gets it: a.mp4 and b.mp4, signed by the one key of its voice.
 */
#pragma once

#include "context/library_state.h"
#include "fake/folder.h"
#include "signing/release.h"
#include "signing/sample_signers.h"

static inline void released_write(const char *folder, const char *name, struct sl_view bytes)
{
    FILE *f = fopen(folder_path(folder, name), "wbe");

    CHECK(f != NULL && fwrite(bytes.at, 1, bytes.len, f) == bytes.len);
    CHECK(f != NULL && fclose(f) == 0);
}

static inline void released_put(const char *folder, size_t film_bytes)
{
    SL_AUTO_CLEAR(buf) voice = sl_buf_upto(SL_SIGNERS_FILE_MAX),
                       list = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    SL_AUTO_FREE(release) *r = NULL;
    uint8_t *film = calloc(1, film_bytes);
    struct speakers s;

    if (film == NULL || sl_release_new(&r, NULL) != SL_OK || r == NULL)
        abort();
    (void)snprintf(r->film, sizeof r->film, "The Night");
    (void)snprintf(r->cut, sizeof r->cut, "festival");
    for (const char *path = "a.mp4"; path != NULL; path = path[0] == 'a' ? "b.mp4" : NULL) {
        struct sl_release_file *f = &r->files[r->file_count++];
        (void)snprintf(f->path, sizeof f->path, "%s", path);
        film[r->file_count] = 1;
        sl_sha256_of(view_of(film, film_bytes), f->sha256);
        released_write(folder, path, view_of(film, film_bytes));
    }
    free(film);
    speakers_new(&s, 1, 1);
    CHECK_EQ(sl_release_write(r, &list, NULL), SL_OK);
    CHECK_EQ(sl_signers_file_write(&s.voice, &voice, NULL), SL_OK);
    speakers_sign(&s, sl_buf_view(&list));
    released_write(folder, "RELEASE.txt", sl_buf_view(&list));
    released_write(folder, "RELEASE.1.sig", view_of(s.signatures[0], SL_SSH_SIGNATURE_TEXT));
    released_write(folder, "VOICE.txt", sl_buf_view(&voice));
    speakers_end(&s);
}

/* A copy of its voice outside, as somebody has it who was given it before: one within came with the
 * film. The caller removes it. */
static inline void released_file(const char *folder, char ret[FOLDER_TEXT + 16])
{
    uint8_t bytes[SL_SIGNERS_FILE_MAX];
    FILE *f = fopen(folder_path(folder, "VOICE.txt"), "rbe");
    size_t count = f != NULL ? fread(bytes, 1, sizeof bytes, f) : 0;

    CHECK(f != NULL && fclose(f) == 0);
    (void)snprintf(ret, FOLDER_TEXT + 16, "%s.voice", folder);
    CHECK_EQ(folder_write(ret, bytes, count), 0);
}
