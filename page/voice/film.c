/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies a film's folder in voice.html. First the signatures on its list are checked. Then the
 * script passes in each listed file, the unlisted files, and any withdrawal. The verdict comes
 * last. The steps are those of publish/release_check.c.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "signing/release_verdict.h"
#include "text/text.h"
#include "voice/given.h"

#define SHOWN SL_PLAIN_BYTES(SL_RELEASE_PATH_MAX)

static struct {
    struct sl_voice_file voice;
    struct sl_release *list; /* NULL before enough have signed it: TEXT-4 */
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_sha256 *running;
    struct sl_release_facts facts;
    enum { FILE_WHOLE, FILE_ALTERED, FILE_MISSING } is[SL_RELEASE_FILES_MAX];
    char *there[SL_RELEASE_FILES_MAX]; /* the name under which it arrived; NULL: its own */
    char altered[SHOWN], other[SHOWN]; /* the first of each */
} film;

/* ---- its list ---- */

static sl_rc weigh(struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX), text = sl_buf_upto(SL_LETTER_ROOM);
    SL_AUTO_FREE(release) *list = NULL;
    struct sl_found found;

    if (page_given(LETTER).len > SL_LETTER_FILE_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("RELEASE.txt is too large to be the file list of a film."));
    SL_TRY(sl_text_utf8(page_given(LETTER), &file, err));
    SL_TRY(sl_voice_file_read(page_given(VOICE), &film.voice, err));
    SL_TRY(page_signatures(LETTER, &film.voice, sl_buf_view(&file), &found, err));
    SL_TRY(
        sl_text_weigh(&film.voice, sl_buf_view(&file), found.view, &text, &film.facts.list, err));
    if (film.facts.list.as != SL_WEIGHED_MAKERS)
        return SL_OK;
    SL_TRY(sl_release_new(&list, err));
    SL_TRY(sl_release_read(sl_buf_view(&text), list, err));
    sl_sha256_of(sl_buf_view(&text), film.hash);
    film.facts.files = list->file_count;
    film.list = SL_TAKE(list);
    return SL_OK;
}

/* Begin with RELEASE.txt and its signatures. Tells a "file" for each that is to be read, or why
 * none is. */
PAGE_CALL(page_film)
{
    struct sl_err err = { 0 };

    sl_release_free(film.list);
    sl_sha256_free(film.running);
    for (size_t i = 0; i < SL_RELEASE_FILES_MAX; i++)
        free(film.there[i]);
    memset(&film, 0, sizeof film);
    sl_rc rc = sl_sha256_new(&film.running, &err);
    if (rc == SL_OK)
        rc = weigh(&err);
    if (rc != SL_OK)
        return page_tell_outcome(rc, err.text);
    for (size_t i = 0; film.list != NULL && i < film.list->file_count; i++)
        page_tell_text("file", film.list->files[i].path);
}

/* ---- its files ---- */

/* The path that the script gave, ended by NUL. */
static const char *given_path(char ret[SL_PATH_MAX + 1])
{
    struct sl_view path = page_given(0);

    (void)snprintf(ret, SL_PATH_MAX + 1, "%.*s", (int)path.len, (const char *)path.at);
    return ret;
}

PAGE_CALL(page_film_piece)
{
    sl_sha256_put(film.running, page_given(0));
}

/* The hash of all pieces since it was asked last. */
static void take_hash(uint8_t ret[SL_SHA256_BYTES])
{
    sl_sha256_now(film.running, ret);
    sl_sha256_restart(film.running);
}

/* The pieces since the last call were the file of this path; of one that is missing there were
 * none, and something lies at place 1. */
PAGE_CALL(page_film_file)
{
    char path[SL_PATH_MAX + 1];
    uint8_t have[SL_SHA256_BYTES];
    const struct sl_release_file *f = sl_release_find(film.list, given_path(path));

    take_hash(have);
    if (f == NULL || (page_given(1).at == NULL && memcmp(have, f->sha256, sizeof have) == 0))
        return;
    film.is[f - film.list->files] = page_given(1).at != NULL ? FILE_MISSING : FILE_ALTERED;
}

/* They were the file of this path, which the list does not name: a browser calls it "film (1).mov".
 * Tells a "theirs" for each missing one whose bytes these are. */
PAGE_CALL(page_film_stray)
{
    uint8_t have[SL_SHA256_BYTES];
    char shown[SHOWN];

    take_hash(have);
    (void)sl_plain(page_given(0), shown, sizeof shown);
    for (size_t i = 0; i < film.list->file_count; i++) {
        const struct sl_release_file *f = &film.list->files[i];
        if (film.is[i] != FILE_MISSING || memcmp(have, f->sha256, sizeof have) != 0)
            continue;
        film.is[i] = FILE_WHOLE;
        film.there[i] = strdup(shown);
        page_tell_text("theirs", f->path);
    }
}

/* Whether the small file at place 1 is one of their signatures, and nothing else. */
static bool is_signature(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_TEXT_ROOM(page_given(1).len));
    struct sl_ssh_signature s;

    return sl_text_saved(page_given(1), &text, NULL) == SL_OK &&
           sl_ssh_signature_read(sl_buf_view(&text), &s) && sl_voice_number(&film.voice, &s) != 0;
}

/* A file lies in the folder; a small one is given, too. */
PAGE_CALL(page_film_lies)
{
    char path[SL_PATH_MAX + 1];

    (void)given_path(path);
    if (sl_release_passes_over(path) || sl_release_find(film.list, path) != NULL || is_signature())
        return;
    if (film.facts.others++ == 0)
        (void)sl_plain(page_given(0), film.other, sizeof film.other);
}

/* ---- who wants it back, and the verdict ---- */

/* Any text, at place 0. Tells "withdrawal" where it says that it takes this film back. */
PAGE_CALL(page_film_withdrawal)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX), text = sl_buf_upto(SL_LETTER_ROOM);
    struct sl_withdrawal says;
    bool undone = false;

    if (film.list != NULL && page_given(0).len <= SL_LETTER_FILE_MAX &&
        sl_text_utf8(page_given(0), &file, NULL) == SL_OK &&
        sl_letter_undo(sl_buf_view(&file), &text, &undone, NULL) == SL_OK &&
        sl_withdrawal_read(sl_buf_view(&text), &says, NULL) == SL_OK && !says.objection &&
        memcmp(says.release, film.hash, sizeof film.hash) == 0)
        page_tell_text("withdrawal", "");
}

/* What is too long for a text, or no UTF-8, was signed by nobody. An objection is the same text
 * whoever makes it, so none has to come. */
static uint32_t who_signed(unsigned text, const struct sl_withdrawal *about)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    struct sl_found found;
    uint32_t by = 0;

    if (page_given(text).len <= SL_LETTER_FILE_MAX &&
        (about->objection ? sl_withdrawal_write(about, &file, NULL)
                          : sl_text_utf8(page_given(text), &file, NULL)) == SL_OK &&
        page_signatures(text, &film.voice, sl_buf_view(&file), &found, NULL) == SL_OK)
        (void)sl_withdrawal_weigh(&film.voice, sl_buf_view(&file), found.view, about, &by, NULL);
    return by;
}

static void look_against(void)
{
    struct sl_withdrawal about = { 0 };

    memcpy(about.release, film.hash, sizeof about.release);
    (void)snprintf(about.film, sizeof about.film, "%s", film.list->film);
    uint32_t by = who_signed(LETTER, &about);
    about.objection = true;
    film.facts.asked_back = page_given(LETTER).at != NULL;
    film.facts.back = sl_withdrawing(film.voice.need, by, who_signed(OBJECTION, &about));
}

static void count_files(void)
{
    struct sl_release_facts *f = &film.facts;

    f->altered = f->missing = 0;
    for (size_t i = 0; film.list != NULL && i < film.list->file_count; i++) {
        if (film.is[i] == FILE_WHOLE)
            continue;
        if (f->altered++ == 0)
            (void)sl_plain(sl_view_of(film.list->files[i].path), film.altered, sizeof film.altered);
        f->missing += film.is[i] == FILE_MISSING;
    }
}

/* Who plays them needs the names that they should have. */
static void tell_renamed(void)
{
    char text[2 * SHOWN + 128];

    for (size_t i = 0; film.list != NULL && i < film.list->file_count; i++) {
        if (film.there[i] == NULL)
            continue;
        (void)snprintf(text, sizeof text,
                       _("  %s is missing, but its content is here under the name %s\n"),
                       film.list->files[i].path, film.there[i]);
        page_tell_text("note", text);
    }
}

/* Its files only where all of them are whole: what was altered is not shown. */
static void tell_list(void)
{
    const struct sl_release *r = film.list;

    page_tell_text("film", r->film);
    page_tell_text("cut", r->cut);
    if (r->not_before[0] != '\0')
        page_tell_text("not-before", r->not_before);
    for (size_t i = 0; i < r->contact_count; i++)
        page_tell_text("contact", r->contacts[i]);
    for (size_t i = 0; film.facts.altered == 0 && i < r->file_count; i++)
        page_tell_text("whole", r->files[i].path);
}

/* WITHDRAWAL.txt and OBJECTION.txt with their signatures, where they lie there. */
PAGE_CALL(page_film_verdict)
{
    struct sl_release_facts *f = &film.facts;
    char sentence[SL_RELEASE_SENTENCE];

    count_files();
    f->first_altered = film.altered;
    f->first_other = film.other;
    if (film.list != NULL)
        look_against();
    sl_weighed_later(&f->list, page_later_voice());
    sl_rc rc = sl_release_sentence(f, sentence);
    page_tell_outcome(rc, sentence);
    if (f->list.as == SL_WEIGHED_HEIRS)
        page_tell_text("heirs", f->list.heirs);
    if (f->list.undone)
        page_tell_text(
            "note",
            _("A mail program had changed the line endings. They were restored for this check."));
    tell_renamed();
    if (film.list != NULL)
        tell_list();
}
