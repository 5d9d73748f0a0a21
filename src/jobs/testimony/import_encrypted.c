/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Imports testimony that tell.html made on a witness's phone: a tar archive in an age file,
 * encrypted to a locker. It arrives as a file, or as armored text in a message. Nothing that is
 * decrypted here is written to a disk.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "context/stream.h"
#include "crypto/age_stream.h"
#include "testimony/internal.h"
#include "testimony/tar_reader.h"
#include "text/text.h"

#define LETTER_MAX  (1u << 20) /* of a text that has the letters in it */
#define PIECE_BYTES ((size_t)2 * SL_AGE_CHUNK_BYTES)
#define MADE_BYTES  (2 * PIECE_BYTES + SL_AGE_STREAM_SLACK)
#define TEXT_NAME   "text.txt"

static const char BEGINS[] = "age-encryption.org/v1\n";
static const char BEGINS_ARMORED[] = "-----BEGIN AGE ENCRYPTED FILE-----";

bool sl_story_is_letter(struct sl_view text)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_TEXT_ROOM(text.len));

    return sl_text_armored_at(text, 0, &bytes, NULL) == SL_OK;
}

bool sl_story_is_sealed(struct sl *sl, const char *path)
{
    SL_AUTO_CLEAR(in) in = { .fd = -1 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(LETTER_MAX);
    char first[sizeof BEGINS_ARMORED] = "";
    size_t got = 0;

    if (sl_is_std(path) || sl_in_open(sl, path, &in, NULL) != SL_OK || in.waits)
        return false;
    if (sl_in_read(sl, &in, first, sizeof first - 1, &got, NULL) == SL_OK &&
        (strncmp(first, BEGINS, sizeof BEGINS - 1) == 0 || strcmp(first, BEGINS_ARMORED) == 0))
        return true;
    return in.bytes <= LETTER_MAX && sl_file_read(sl, path, "", &text, NULL) == SL_OK &&
           sl_story_is_letter(sl_buf_view(&text));
}

/* ---- what is in it ---- */

struct opening {
    struct sl_story *story;
    struct sl_tar tar;
    struct sl_buf text; /* of text.txt, as far as it has come */
    bool in_text, any;
    struct sl_fd file;
    off_t at;
};

static void opening_clear(struct opening *o)
{
    sl_fd_clear(&o->file);
    sl_wiped_clear(&o->text);
}

static sl_rc begin(void *who, const char *name, uint64_t bytes, struct sl_err *err)
{
    struct opening *o = who;

    o->any = true;
    o->in_text = strcmp(name, TEXT_NAME) == 0 && o->text.at == NULL && bytes <= LETTER_MAX;
    if (o->in_text)
        return sl_wiped_new((size_t)bytes + 1, &o->text, err);
    o->at = 0;
    return sl_story_make(o->story, name, &o->file.fd, err);
}

static sl_rc put(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct opening *o = who;

    if (o->in_text)
        return sl_buf_put(&o->text, bytes, err);
    if (sl_os_pwrite_all(o->file.os, o->file.fd, bytes.at, bytes.len, o->at) != 0)
        return sl_fail_errno(err, _("cannot store the testimony in memory"));
    o->at += (off_t)bytes.len;
    return SL_OK;
}

static sl_rc end(void *who, struct sl_err *err)
{
    struct opening *o = who;
    struct sl_story *s = o->story;

    if (o->in_text)
        return sl_story_text(s, sl_buf_view(&o->text), TEXT_NAME, err);
    sl_fd_clear(&o->file);
    return sl_story_hash(s, &s->files[s->count - 1], err);
}

/* ---- whose it is ---- */

static sl_rc unlock(void *self, struct sl_view header, struct sl_age_key *key, struct sl_err *err)
{
    struct sl_story *s = self;

    for (size_t i = 0; i < s->vault->locker_count; i++) {
        struct sl_age_identity *with = s->vault->locker_identities[i];
        if (with == NULL || sl_age_header_open(header, &with, 1, key, NULL) != SL_OK)
            continue;
        s->locker = (int)i;
        return SL_OK;
    }
    return sl_fail(
        err, SL_E_REFUSED,
        _("this testimony is encrypted to another locker, or to one that is locked here\n"
          "  ask the witness which page they used; keep the file, and unlock the locker: safelight "
          "unlock LOCKER"));
}

struct pouring {
    struct opening o;
    struct sl_age_reader *reader;
    struct sl_buf made;
};

static void pouring_clear(struct pouring *p)
{
    sl_age_reader_free(p->reader);
    sl_wiped_clear(&p->made);
    opening_clear(&p->o);
}
#define AUTO_POURING __attribute__((cleanup(pouring_clear))) struct pouring

static sl_rc start(struct sl_story *s, struct pouring *p, struct sl_err *err)
{
    const struct sl_age_unlock with = { s, unlock };

    p->o = (struct opening){ .story = s, .file = { sl_os_of(s->sl), -1 } };
    p->o.tar.to = (struct sl_tar_to){ &p->o, begin, put, end };
    SL_TRY(sl_wiped_new(MADE_BYTES, &p->made, err));
    return sl_age_reader_new(&with, &p->reader, err);
}

static sl_rc pour(struct pouring *p, struct sl_view in, struct sl_err *err)
{
    SL_TRY(in.len > 0 ? sl_age_reader_put(p->reader, in, &p->made, err)
                      : sl_age_reader_finish(p->reader, &p->made, err));
    SL_TRY(sl_tar_put(&p->o.tar, sl_buf_view(&p->made), err));
    p->made.len = 0;
    return SL_OK;
}

static sl_rc settle(struct pouring *p, struct sl_err *err)
{
    SL_TRY(pour(p, (struct sl_view){ 0 }, err));
    SL_TRY(sl_tar_finish(&p->o.tar, err));
    return p->o.any ? SL_OK : sl_fail(err, SL_E_BROKEN, _("the file is empty"));
}

static sl_rc pour_all(struct sl_story *s, struct sl_view rest, struct sl_err *err)
{
    AUTO_POURING p = { 0 };

    SL_TRY(start(s, &p, err));
    while (rest.len > 0) {
        struct sl_view some = { rest.at, rest.len < PIECE_BYTES ? rest.len : PIECE_BYTES };
        SL_TRY(pour(&p, some, err));
        rest = (struct sl_view){ rest.at + some.len, rest.len - some.len };
    }
    return settle(&p, err);
}

sl_rc sl_story_letter(struct sl_story *s, struct sl_view text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_TEXT_ROOM(text.len));

    SL_TRY(sl_text_armored(text, &bytes, err));
    SL_TRY(pour_all(s, sl_buf_view(&bytes), err));
    bytes.len = 0;
    if (s->mail.at != NULL || sl_text_armored_at(text, 1, &bytes, NULL) == SL_E_MISSING)
        return SL_OK;
    SL_TRY(sl_wiped_new(text.len, &s->mail, err));
    return sl_buf_put(&s->mail, text, err);
}

sl_rc sl_story_letter_at(struct sl_story *s, struct sl_view mail, size_t index, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_TEXT_ROOM(mail.len));

    SL_TRY(sl_text_armored_at(mail, index, &bytes, err));
    return pour_all(s, sl_buf_view(&bytes), err);
}

static sl_rc pour_file(struct sl_story *s, struct sl_in *in, struct sl_err *err)
{
    AUTO_POURING p = { 0 };
    uint8_t some[4096];
    size_t got = 1;

    SL_TRY(start(s, &p, err));
    while (got > 0) {
        SL_TRY(sl_in_read(s->sl, in, some, sizeof some, &got, err));
        if (got > 0)
            SL_TRY(pour(&p, (struct sl_view){ some, got }, err));
    }
    return settle(&p, err);
}

sl_rc sl_story_sealed(struct sl_story *s, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(LETTER_MAX);
    SL_AUTO_CLEAR(in) in = { .fd = -1 };

    SL_TRY(sl_in_open(s->sl, path, &in, err));
    sl_rc rc = SL_OK;
    if (in.bytes <= LETTER_MAX) {
        SL_TRY(sl_file_read(s->sl, path, "", &text, err));
        rc = sl_story_letter(s, sl_buf_view(&text), err); /* one that is no letter stays as it is */
    } else {
        rc = pour_file(s, &in, err);
    }
    return rc == SL_OK ? rc : sl_note(err, rc, _("decrypting '%s'"), sl_show(path).text);
}
