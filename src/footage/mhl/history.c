/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads one MHL history from a card: first the chain, then each manifest in chain order, checked
 * against the C4 that the chain and any parent history record for it. Defects are reported as
 * findings, and reading continues.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "mhl/internal.h"
#include "mhl/paths.h"
#include "mhl/text.h"
#include "xml/xml.h"

#define PIECE_BYTES (256u << 10)
#define FOLDER      "ascmhl"
#define CHAIN       FOLDER "/ascmhl_chain.xml"

struct loading {
    const struct sl_mhl_reading_of *of;
    struct sl_mhl_history *h;
    struct sl_mhl_teller *t;
    struct sl_view list;   /* the one being read, beneath the card */
    bool classic;          /* beside the footage */
    struct sl_view own;    /* of such a list: its folder beneath the history's; else empty */
    struct sl_buf tidy[2]; /* a path that a list writes untidily, and its previous one */
    struct sl_mhl_meant meant;
    uint8_t *piece;
};

sl_rc sl_mhl_tell(struct sl_mhl_teller *t, enum sl_mhl_finding what, struct sl_view path,
                  const char *detail, struct sl_err *err)
{
    SL_TRY(sl_pager_sound(t->pager, err));
    t->counts.found[what]++;
    return t->each != NULL ? t->each(t->who, what, path, detail, err) : SL_OK;
}

/* A finding about the history's own files: it is not to be extended then. */
static sl_rc fault(struct loading *l, enum sl_mhl_finding what, struct sl_view path,
                   const char *detail, struct sl_err *err)
{
    l->h->whole = false;
    return sl_mhl_tell(l->t, what, path, detail, err);
}

bool sl_mhl_history_has(const struct sl_mhl_history *h, struct sl_view path, struct sl_view *rest)
{
    struct sl_view root = sl_buf_view(&h->root);

    *rest = path;
    if (root.len == 0)
        return true;
    if (sl_mhl_is_equal(path, root)) {
        *rest = SL_MHL_HERE;
        return true;
    }
    if (!sl_mhl_is_beneath(path, root))
        return false;
    *rest = (struct sl_view){ path.at + root.len + 1, path.len - root.len - 1 };
    return true;
}

sl_rc sl_mhl_history_path(const struct sl_mhl_history *h, struct sl_view rest, struct sl_buf *ret,
                          struct sl_err *err)
{
    ret->len = 0;
    SL_TRY(sl_buf_put(ret, sl_buf_view(&h->root), err));
    return h->root.len > 0 && sl_mhl_is_here(rest) ? SL_OK : sl_mhl_path_add(ret, rest, err);
}

/* ---- what a manifest tells ---- */

/* Some tools write paths from "/" or "./" on and mean the list's folder. False where one leads out
 * of that all the same. */
static bool take_path(struct sl_view *path, struct sl_buf *tidy)
{
    if (sl_mhl_path_is_safe(*path))
        return true;
    if (sl_mhl_path_tidy(*path, tidy, NULL) != SL_OK || !sl_mhl_path_is_safe(sl_buf_view(tidy)))
        return false;
    *path = sl_buf_view(tidy);
    return true;
}

static sl_rc record(void *who, const struct sl_mhl_record *r, struct sl_err *err)
{
    struct loading *l = who;
    struct sl_mhl_record taken = *r;
    SL_AUTO_CLEAR(buf) climbed = sl_buf_upto((size_t)SL_XML_TEXT_MAX + SL_PATH_MAX + 1);

    if (l->own.len > 0) {
        SL_TRY(sl_mhl_climbed_path(l->own, r->path, &climbed, err));
        taken.path = sl_buf_view(&climbed);
    }
    if (!take_path(&taken.path, &l->tidy[0]) ||
        (r->previous.len > 0 && !take_path(&taken.previous, &l->tidy[1])))
        return fault(l, SL_MHL_PATH_UNSAFE, l->list, "", err);
    if (l->meant.folder.len == 0)
        return sl_mhl_book_learn(&l->h->book, &taken, err);
    SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)4 * SL_PATH_MAX);
    SL_TRY(sl_mhl_meant_path(&l->meant, taken.path, &path, err));
    taken.path = sl_buf_view(&path);
    return sl_mhl_book_learn(&l->h->book, &taken, err);
}

static sl_rc pattern(void *who, struct sl_view text, struct sl_err *err)
{
    struct loading *l = who;

    return sl_mhl_ignore_add(&l->h->ignore, text, err);
}

static sl_rc reference(void *who, struct sl_view path, const struct sl_digests *d,
                       struct sl_err *err)
{
    struct loading *l = who;
    struct sl_mhl_record r = { .path = path, .digests = *d };

    if (!take_path(&r.path, &l->tidy[0]) || d->have == 0)
        return fault(l, SL_MHL_PATH_UNSAFE, l->list, "", err);
    return sl_mhl_book_learn(&l->h->references, &r, err);
}

static sl_rc folder(void *who, const struct sl_mhl_folder_record *r, struct sl_err *err)
{
    struct loading *l = who;
    bool own = sl_mhl_is_here(r->path);
    struct sl_view path = r->path, previous = r->previous;

    if (l->classic)
        return SL_OK;
    if ((!own && !take_path(&path, &l->tidy[0])) ||
        (previous.len > 0 && !take_path(&previous, &l->tidy[1])))
        return fault(l, SL_MHL_PATH_UNSAFE, l->list, "", err);
    if (previous.len > 0)
        SL_TRY(sl_mhl_book_rename_folder(&l->h->renamed, previous, path, err));
    struct sl_mhl_record content = { .path = path, .digests = r->content };
    struct sl_mhl_record structure = { .path = path, .digests = r->structure };
    l->h->folder_hashes |= r->content.have | r->structure.have;
    SL_TRY(sl_mhl_book_learn(&l->h->contents, &content, err));
    return sl_mhl_book_learn(&l->h->structures, &structure, err);
}

/* Folders are compared with the newest manifest alone: files may have come since an older one. */
static void forget_folders(struct loading *l)
{
    sl_mhl_book_clear(&l->h->contents);
    sl_mhl_book_clear(&l->h->structures);
    l->h->folder_hashes = 0;
}

/* ---- reading files ---- */

/* Open a file beneath the card; -1 where there is none. */
static int open_file(struct loading *l, struct sl_view path)
{
    const struct sl_os *os = l->of->os;
    int fd = sl_card_reach(l->of->card, path, O_NOFOLLOW | O_NONBLOCK);
    struct stat st;

    if (fd < 0 || (os->fstat(os->self, fd, &st) == 0 && S_ISREG(st.st_mode)))
        return fd;
    (void)os->close(os->self, fd);
    return -1;
}

/* How many bytes of a piece stand before its last character beyond ASCII, which may be cut. */
static size_t whole_characters(struct sl_view piece)
{
    size_t len = piece.len;

    while (len > piece.len - 3 && (piece.at[len - 1] & 0xc0) == 0x80)
        len--;
    return piece.at[len - 1] >= 0xc0 ? len - 1 : piece.len;
}

/* Whether a list says that it is in another encoding than UTF-8, and is not UTF-8 all the same. All
 * of it is looked at where it says so, since a single name may tell. */
static sl_rc is_encoded(struct loading *l, int fd, bool *ret, struct sl_err *err)
{
    ssize_t got = sl_os_pread_all(l->of->os, fd, l->piece, SL_XML_HEAD_BYTES, 0);
    struct sl_view piece = { l->piece, got > 0 ? (size_t)got : 0 };
    bool declared = false;

    *ret = false;
    if (got > 0)
        SL_TRY(sl_xml_parser_is_encoded(l->of->xml, piece, &declared, err));
    if (got >= 0 && !declared)
        return SL_OK;
    for (uint64_t at = 0; got > 0 && !*ret && at < SL_MHL_MANIFEST_BYTES_MAX; at += piece.len) {
        got = sl_os_pread_all(l->of->os, fd, l->piece, PIECE_BYTES, (off_t)at);
        piece.len = got > 0 ? (size_t)got : 0;
        if (piece.len == PIECE_BYTES)
            piece.len = whole_characters(piece);
        *ret = !sl_mhl_can_carry(piece);
    }
    return got < 0 ? sl_fail_errno(err, _("cannot read a checksum manifest (MHL) on the card"))
                   : SL_OK;
}

/* The whole file through the hashes and, while that likes it, the decoder. A decoder's failure is
 * *bad, the card's is returned. Where nobody names the file's hash (`named`) that failure is all
 * there is to learn: it may be gigabytes of something else. */
static sl_rc pump(struct loading *l, int fd, bool named, struct sl_mhl_manifest *m,
                  struct sl_err *bad, struct sl_err *err)
{
    const struct sl_os *os = l->of->os;
    uint64_t at = 0;

    for (;;) {
        ssize_t got = sl_os_pread_all(os, fd, l->piece, PIECE_BYTES, (off_t)at);
        if (got < 0)
            return sl_fail_errno(err, _("cannot read a checksum manifest (MHL) on the card"));
        if (got == 0)
            return bad->rc == SL_OK ? (void)sl_mhl_manifest_end(m, bad), SL_OK : SL_OK;
        at += (uint64_t)got;
        struct sl_view piece = { l->piece, (size_t)got };
        sl_digest_set_put(l->of->hashes, piece);
        if (bad->rc == SL_OK)
            (void)sl_mhl_manifest_put(m, piece, bad);
        if (bad->rc != SL_OK && !named)
            return SL_OK;
        if (at > SL_MHL_MANIFEST_BYTES_MAX) /* it grows while it is read */
            return SL_OK;
    }
}

/* What the i-th history above says of this manifest; NULL: nothing. */
static struct sl_mhl_entry *said_above(const struct loading *l, size_t i, struct sl_mhl_entry *to)
{
    struct sl_mhl_history *above = l->of->above[i];
    struct sl_view rest;

    return sl_mhl_history_has(above, l->list, &rest)
               ? sl_mhl_book_find(&above->references, rest, to)
               : NULL;
}

/* The hashes (SL_HASH_BIT) that histories above name this manifest by; 0: none names it. */
static sl_rc named_above(const struct loading *l, unsigned *ret, struct sl_err *err)
{
    bool only = false;

    *ret = 0;
    SL_TRY(sl_mhl_places_only(l->of->places, l->list, &only, err));
    for (size_t i = 0; i < l->of->above_count; i++) {
        struct sl_mhl_history *above = l->of->above[i];
        struct sl_view rest;
        if (only && sl_mhl_history_has(above, l->list, &rest))
            SL_TRY(sl_mhl_book_gather(&above->references, rest, err));
        struct sl_mhl_entry e;
        *ret |= said_above(l, i, &e) != NULL ? e.have : 0;
    }
    return SL_OK;
}

/* Whether a history above names this manifest by another hash. */
static bool differs_above(struct loading *l, const struct sl_digests *now)
{
    bool differs = false;

    for (size_t i = 0; i < l->of->above_count; i++) {
        struct sl_mhl_history *above = l->of->above[i];
        struct sl_mhl_entry e;
        if (said_above(l, i, &e) == NULL)
            continue;
        e.seen = true;
        sl_mhl_book_keep(&above->references, &e);
        differs |= sl_mhl_book_compare(&above->references, &e, now, NULL).differs;
    }
    return differs;
}

/* Whether the manifest is the one that the chain names. Its C4 is known then in any case. */
static bool is_linked(struct sl_mhl_link *link, const struct sl_digests *now)
{
    const uint8_t *named = link->by == SL_HASH_C4 ? link->c4 : link->other;

    if (memcmp(named, now->at[link->by], sl_hash_bytes(link->by)) != 0)
        return false;
    memcpy(link->c4, now->at[SL_HASH_C4], sizeof link->c4);
    link->by = SL_HASH_C4;
    return true;
}

static sl_rc list_begins(struct loading *l, struct sl_err *err)
{
    const uint32_t generation = l->classic ? 0 : l->h->newest;
    struct sl_view name = sl_mhl_name_of(l->list);

    SL_TRY(sl_mhl_book_list_begins(&l->h->references, name, generation, err));
    SL_TRY(sl_mhl_book_list_begins(&l->h->renamed, name, generation, err));
    return sl_mhl_book_list_begins(&l->h->book, name, generation, err);
}

/* Where a list lies that belongs to a folder further up; empty for all others. */
static struct sl_view own_folder(const struct loading *l)
{
    struct sl_view rest = { 0 };
    const size_t name = sl_mhl_name_of(l->list).len;

    if (!l->classic || !sl_mhl_history_has(l->h, l->list, &rest) || rest.len == name)
        return (struct sl_view){ 0 };
    return (struct sl_view){ rest.at, rest.len - name - 1 };
}

/* Read one list. `link` is what the chain says of it, NULL where none does. */
static sl_rc read_list(struct loading *l, int fd, struct sl_mhl_link *link, struct sl_err *err)
{
    struct sl_mhl_manifest_ears ears = { l, record, pattern, reference, folder };
    SL_AUTO_FREE(mhl_manifest) *m = NULL;
    struct sl_digests digests;
    struct sl_err bad = { 0 };
    unsigned named = 0;
    bool encoded = false;

    if (!l->classic) {
        l->h->newest++;
        forget_folders(l);
    }
    (void)list_begins(l, &bad);
    SL_TRY(named_above(l, &named, err));
    named |= link != NULL ? SL_HASH_BIT(link->by) : 0;
    SL_TRY(sl_mhl_manifest_new(l->of->xml, &ears, &m, err));
    SL_TRY(is_encoded(l, fd, &encoded, err));
    if (encoded)
        sl_mhl_manifest_decode(m);
    l->meant.folder.len = 0;
    l->own = own_folder(l);
    if (l->classic && l->own.len == 0)
        SL_TRY(sl_mhl_beside(l->of, l->list, fd, encoded, &l->meant, err));
    SL_TRY(sl_digest_set_start(l->of->hashes, SL_HASH_BIT(SL_HASH_C4) | named, err));
    SL_TRY(pump(l, fd, named != 0, m, &bad, err));
    SL_TRY(sl_xml_parser_status(l->of->xml, err));
    sl_digest_set_end(l->of->hashes, &digests);
    bool above = differs_above(l, &digests);
    if ((link != NULL && !is_linked(link, &digests)) || above)
        SL_TRY(fault(l, SL_MHL_MANIFEST_CHANGED, l->list, "", err));
    if (bad.rc == SL_OK)
        bad.rc = sl_mhl_book_generation_ends(&l->h->book, &bad);
    if (bad.rc != SL_OK && !l->classic)
        forget_folders(l);
    if (bad.rc == SL_E_BROKEN || bad.rc == SL_E_USAGE)
        return fault(l, SL_MHL_MANIFEST_BROKEN, l->list, bad.text, err);
    if (bad.rc != SL_OK)
        return sl_fail(err, bad.rc, "%s", bad.text);
    l->t->counts.lists += l->classic;
    l->t->counts.generations += !l->classic;
    return SL_OK;
}

static sl_rc open_and_read(struct loading *l, struct sl_view path, struct sl_mhl_link *link,
                           struct sl_err *err)
{
    SL_AUTO_FD file = { .os = l->of->os, .fd = open_file(l, path) };

    l->list = path;
    if (file.fd < 0)
        return fault(l, SL_MHL_MANIFEST_MISSING, path, "", err);
    return read_list(l, file.fd, link, err);
}

/* ---- the chain ---- */

/* What is wrong where number `now` comes after `last`. */
static void say_gap(uint32_t last, uint32_t now, char *ret, size_t room)
{
    if (now == last + 2)
        (void)snprintf(ret, room, "%u", last + 1);
    else if (now > last)
        (void)snprintf(ret, room, _("%u to %u"), last + 1, now - 1);
    else
        (void)snprintf(ret, room, _("manifest %u comes after manifest %u"), now, last);
}

static sl_rc judge_links(struct loading *l, struct sl_view path, struct sl_err *err)
{
    const struct sl_mhl_chain *c = &l->h->chain;

    for (size_t i = 0; i < c->count; i++) {
        const struct sl_mhl_link *k = &c->links[i];
        struct sl_mhl_record r = { .path = sl_view_of(k->path) };
        uint32_t last = i > 0 ? c->links[i - 1].number : 0;
        char text[80];
        if (sl_mhl_book_has(&l->h->names, r.path) || last == k->number) {
            (void)snprintf(text, sizeof text, "%u", k->number);
            SL_TRY(fault(l, SL_MHL_CHAIN_TWICE, path, text, err));
        } else if (k->number != last + 1) {
            say_gap(last, k->number, text, sizeof text);
            SL_TRY(fault(l, SL_MHL_CHAIN_GAP, path, text, err));
        }
        SL_TRY(sl_mhl_book_learn(&l->h->names, &r, err));
    }
    return SL_OK;
}

static sl_rc judge_head(struct loading *l, struct sl_view path, struct sl_err *err)
{
    const struct sl_mhl_head *known = &l->of->head;
    struct sl_mhl_head now;

    if (known->generations == 0 || l->h->root.len > 0)
        return SL_OK;
    if (sl_mhl_head_of(&l->h->chain, known->generations, &now) &&
        memcmp(now.sha256, known->sha256, sizeof now.sha256) == 0)
        return SL_OK;
    return fault(l, SL_MHL_CHAIN_SHORT, path, "", err);
}

static sl_rc read_chain(struct loading *l, struct sl_view path, struct sl_err *err)
{
    SL_AUTO_FD file = { .os = l->of->os, .fd = open_file(l, path) };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MHL_CHAIN_BYTES_MAX);
    struct sl_err bad = { 0 };
    ssize_t got = 0;

    if (file.fd < 0)
        return fault(l, SL_MHL_CHAIN_MISSING, path, "", err);
    while ((got = sl_os_pread_all(l->of->os, file.fd, l->piece, PIECE_BYTES, (off_t)text.len)) >
           0) {
        if ((size_t)got > text.limit - text.len)
            return fault(l, SL_MHL_CHAIN_BROKEN, path, "", err);
        SL_TRY(sl_buf_put(&text, (struct sl_view){ l->piece, (size_t)got }, err));
    }
    if (got < 0)
        return sl_fail_errno(
            err, _("cannot read the index of the checksum manifests (MHL) on the card"));
    sl_rc rc = sl_mhl_chain_read(l->of->xml, sl_buf_view(&text), &l->h->chain, &bad);
    SL_TRY(sl_xml_parser_status(l->of->xml, err));
    if (rc == SL_E_BROKEN)
        return fault(l, SL_MHL_CHAIN_BROKEN, path, bad.text, err);
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", bad.text);
    l->h->chained = true;
    return judge_links(l, path, err);
}

/* Manifests whose names have more than ASCII in them: a folder's name is part of its manifests'. */
static sl_rc note_lying(struct loading *l, const struct sl_mhl_place *places, size_t count,
                        struct sl_mhl_book *lying, struct sl_err *err)
{
    for (size_t i = 0; i < count; i++) {
        struct sl_mhl_record r = { .path = sl_mhl_name_of(
                                       sl_mhl_place_path(l->of->places, &places[i])) };
        if (!places[i].classic && !sl_mhl_path_is_plain(r.path))
            SL_TRY(sl_mhl_book_learn(lying, &r, err));
    }
    return SL_OK;
}

static sl_rc read_chained(struct loading *l, const struct sl_mhl_place *places, size_t count,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(mhl_book) lying = sl_mhl_book_new(l->of->pager, l->of->key);

    SL_TRY(note_lying(l, places, count, &lying, err));
    for (size_t i = 0; i < l->h->chain.count; i++) {
        struct sl_mhl_link *k = &l->h->chain.links[i];
        struct sl_view name = sl_view_of(k->path);
        SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)2 * SL_PATH_MAX);
        SL_AUTO_CLEAR(buf) lies = { 0 };
        SL_TRY(sl_mhl_book_gather(&lying, name, err));
        SL_TRY(sl_mhl_book_name(&lying, name, &lies, err));
        SL_TRY(sl_mhl_history_path(l->h, sl_view_of(FOLDER), &path, err));
        SL_TRY(sl_mhl_path_add(&path, sl_buf_view(&lies), err));
        SL_TRY(open_and_read(l, sl_buf_view(&path), k, err));
    }
    return SL_OK;
}

/* Whether the chain names the manifest that lies at `path`. */
static sl_rc is_chained(struct loading *l, struct sl_view path, bool *ret, struct sl_err *err)
{
    struct sl_view name = sl_mhl_name_of(path);
    bool only = false;

    SL_TRY(sl_mhl_places_only(l->of->places, path, &only, err));
    if (only)
        SL_TRY(sl_mhl_book_gather(&l->h->names, name, err));
    *ret = sl_mhl_book_has(&l->h->names, name);
    return SL_OK;
}

/* Lists that lie there: those beside footage are read; of the others each is in the chain, or told.
 * Where no chain can be read they are all there is to compare with. */
static sl_rc read_places(struct loading *l, const struct sl_mhl_place *places, size_t count,
                         struct sl_err *err)
{
    for (size_t i = 0; i < count; i++) {
        struct sl_view path = sl_mhl_place_path(l->of->places, &places[i]);
        if (!sl_mhl_is_list(path)) /* the folder "ascmhl" itself */
            continue;
        l->classic = places[i].classic;
        bool named = l->classic || !l->h->chained;
        if (named)
            SL_TRY(open_and_read(l, path, NULL, err));
        else
            SL_TRY(is_chained(l, path, &named, err));
        if (!named)
            SL_TRY(fault(l, SL_MHL_MANIFEST_UNCHAINED, path, "", err));
    }
    return SL_OK;
}

static bool has_folder(const struct sl_mhl_place *places, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (!places[i].classic)
            return true;
    }
    return false;
}

/* Whether the nearest history above, if there is one, refers to the newest generation of this. */
static sl_rc look_above(struct loading *l, struct sl_err *err)
{
    const struct sl_mhl_chain *chain = &l->h->chain;
    SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)2 * SL_PATH_MAX);
    size_t i = l->of->above_count;
    struct sl_view rest;

    while (i > 0 && l->of->above[i - 1]->newest == 0)
        i--;
    if (i == 0 || l->h->newest == 0)
        return SL_OK;
    l->h->alone = true;
    if (chain->count == 0)
        return SL_OK;
    SL_TRY(sl_mhl_history_path(l->h, sl_view_of(FOLDER), &path, err));
    SL_TRY(sl_mhl_path_add(&path, sl_view_of(chain->links[chain->count - 1].path), err));
    struct sl_mhl_history *above = l->of->above[i - 1];
    if (!sl_mhl_history_has(above, sl_buf_view(&path), &rest))
        return SL_OK;
    SL_TRY(sl_mhl_book_gather(&above->references, rest, err)); /* as the chain spells it */
    l->h->alone = !sl_mhl_book_has(&above->references, rest);
    return SL_OK;
}

static sl_rc load(struct loading *l, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) chain = sl_buf_upto((size_t)2 * SL_PATH_MAX);
    const struct sl_mhl_place *places = NULL;
    size_t count = sl_mhl_places_of(l->of->places, sl_buf_view(&l->h->root), &places);
    bool folder = has_folder(places, count);

    SL_TRY(sl_mhl_history_path(l->h, sl_view_of(CHAIN), &chain, err));
    if (folder) {
        l->t->counts.histories++;
        SL_TRY(read_chain(l, sl_buf_view(&chain), err));
        SL_TRY(read_chained(l, places, count, err));
    }
    SL_TRY(judge_head(l, sl_buf_view(&chain), err));
    SL_TRY(look_above(l, err));
    SL_TRY(read_places(l, places, count, err));
    SL_TRY(sl_mhl_book_follow(&l->h->book, &l->h->renamed, err));
    return sl_mhl_book_follow(&l->h->references, &l->h->renamed, err);
}

sl_rc sl_mhl_history_read(const struct sl_mhl_reading_of *of, struct sl_view root,
                          struct sl_mhl_teller *t, struct sl_mhl_history **ret, struct sl_err *err)
{
    SL_AUTO_FREE(mhl_history) *h = calloc(1, sizeof *h);
    struct loading l = { .of = of,
                         .h = h,
                         .t = t,
                         .meant = { .folder = sl_buf_upto(SL_PATH_MAX) },
                         .tidy = { sl_buf_upto(SL_XML_TEXT_MAX), sl_buf_upto(SL_XML_TEXT_MAX) },
                         .piece = malloc(PIECE_BYTES) };
    sl_rc rc = h == NULL || l.piece == NULL ? sl_fail_memory(err) : SL_OK;

    if (rc == SL_OK) {
        h->whole = true;
        h->root = sl_buf_upto(SL_PATH_MAX);
        h->ignore = sl_mhl_ignore_none();
        h->book = sl_mhl_book_new(of->pager, of->key);
        h->names = sl_mhl_book_new(of->pager, of->key);
        h->references = sl_mhl_book_new(of->pager, of->key);
        h->renamed = sl_mhl_book_new(of->pager, of->key);
        h->contents = sl_mhl_book_new(of->pager, of->key);
        h->structures = sl_mhl_book_new(of->pager, of->key);
        rc = sl_buf_put(&h->root, root, err);
    }
    if (rc == SL_OK)
        rc = load(&l, err);
    free(l.piece);
    sl_buf_clear(&l.tidy[0]);
    sl_buf_clear(&l.tidy[1]);
    sl_buf_clear(&l.meant.folder);
    if (rc != SL_OK)
        return rc;
    *ret = SL_TAKE(h);
    return SL_OK;
}

void sl_mhl_history_free(struct sl_mhl_history *h)
{
    if (h == NULL)
        return;
    sl_buf_clear(&h->root);
    sl_mhl_chain_clear(&h->chain);
    sl_mhl_book_clear(&h->book);
    sl_mhl_book_clear(&h->names);
    sl_mhl_book_clear(&h->references);
    sl_mhl_book_clear(&h->renamed);
    sl_mhl_book_clear(&h->contents);
    sl_mhl_book_clear(&h->structures);
    sl_mhl_ignore_clear(&h->ignore);
    free(h);
}
