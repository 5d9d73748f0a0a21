/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads one MHL history (a folder's checksum manifests) from a card: first the chain file that
 * lists them, then each manifest in that order, checked against the C4 hash that the chain and any
 * parent history record for it. Defects are reported as findings, and reading continues.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "mhl/internal.h"
#include "mhl/paths.h"
#include "mhl/text.h"
#include "xml/xml.h"

#define PIECE_BYTES    (256u << 10)
#define HISTORY_FOLDER "ascmhl"
#define CHAIN_PATH     HISTORY_FOLDER "/ascmhl_chain.xml"

struct history_loader {
    const struct sl_mhl_check_env *env;
    struct sl_mhl_history *history;
    struct sl_mhl_finding_sink *findings;
    struct sl_view manifest; /* path of the current manifest, relative to the card */
    bool standalone;         /* the manifest is not in an ascmhl folder */
    /* The folder of a standalone manifest, relative to the history's folder; otherwise empty. */
    struct sl_view manifest_dir;
    struct sl_buf tidy[2]; /* buffers for a record's tidied path and previous path */
    struct sl_mhl_base_folder base;
    uint8_t *piece;
};

sl_rc sl_mhl_report_finding(struct sl_mhl_finding_sink *findings, enum sl_mhl_finding finding,
                            struct sl_view path, const char *detail, struct sl_err *err)
{
    SL_TRY(sl_pager_status(findings->pager, err));
    findings->counts.found[finding]++;
    return findings->on_finding != NULL
               ? findings->on_finding(findings->ctx, finding, path, detail, err)
               : SL_OK;
}

/* Reports a defect in the history's own files. No new manifest may be added to such a history. */
static sl_rc report_history_defect(struct history_loader *loader, enum sl_mhl_finding finding,
                                   struct sl_view path, const char *detail, struct sl_err *err)
{
    loader->history->intact = false;
    return sl_mhl_report_finding(loader->findings, finding, path, detail, err);
}

bool sl_mhl_history_covers_path(const struct sl_mhl_history *h, struct sl_view path,
                                struct sl_view *relative)
{
    struct sl_view root = sl_buf_view(&h->root);

    *relative = path;
    if (root.len == 0)
        return true;
    if (sl_mhl_path_equals(path, root)) {
        *relative = SL_MHL_PATH_DOT;
        return true;
    }
    if (!sl_mhl_path_is_inside(path, root))
        return false;
    *relative = (struct sl_view){ path.at + root.len + 1, path.len - root.len - 1 };
    return true;
}

sl_rc sl_mhl_history_full_path(const struct sl_mhl_history *h, struct sl_view relative,
                               struct sl_buf *ret, struct sl_err *err)
{
    ret->len = 0;
    SL_TRY(sl_buf_put(ret, sl_buf_view(&h->root), err));
    return h->root.len > 0 && sl_mhl_path_is_dot(relative) ? SL_OK
                                                           : sl_mhl_path_append(ret, relative, err);
}

/* ---- callbacks for a manifest's records ---- */

/* Some tools begin paths with "/" or "./" and mean the manifest's folder, so such paths are tidied.
 * Returns false if the path still leads outside that folder. */
static bool make_path_safe(struct sl_view *path, struct sl_buf *tidy)
{
    if (sl_mhl_path_is_safe(*path))
        return true;
    if (sl_mhl_path_simplify(*path, tidy, NULL) != SL_OK || !sl_mhl_path_is_safe(sl_buf_view(tidy)))
        return false;
    *path = sl_buf_view(tidy);
    return true;
}

static sl_rc index_file_record(void *ctx, const struct sl_mhl_record *r, struct sl_err *err)
{
    struct history_loader *loader = ctx;
    struct sl_mhl_record resolved = *r;
    SL_AUTO_CLEAR(buf) resolved_path = sl_buf_upto((size_t)SL_XML_TEXT_MAX + SL_PATH_MAX + 1);

    if (loader->manifest_dir.len > 0) {
        SL_TRY(sl_mhl_resolve_dot_dot_path(loader->manifest_dir, r->path, &resolved_path, err));
        resolved.path = sl_buf_view(&resolved_path);
    }
    if (!make_path_safe(&resolved.path, &loader->tidy[0]) ||
        (r->previous.len > 0 && !make_path_safe(&resolved.previous, &loader->tidy[1])))
        return report_history_defect(loader, SL_MHL_PATH_UNSAFE, loader->manifest, "", err);
    if (loader->base.folder.len == 0)
        return sl_mhl_index_add_record(&loader->history->files, &resolved, err);
    SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)4 * SL_PATH_MAX);
    SL_TRY(sl_mhl_rebase_path(&loader->base, resolved.path, &path, err));
    resolved.path = sl_buf_view(&path);
    return sl_mhl_index_add_record(&loader->history->files, &resolved, err);
}

static sl_rc add_mhl_ignore_pattern(void *ctx, struct sl_view text, struct sl_err *err)
{
    struct history_loader *loader = ctx;

    return sl_mhl_ignore_add_pattern(&loader->history->ignore, text, err);
}

static sl_rc index_manifest_reference(void *ctx, struct sl_view path, const struct sl_digests *d,
                                      struct sl_err *err)
{
    struct history_loader *loader = ctx;
    struct sl_mhl_record r = { .path = path, .digests = *d };

    if (!make_path_safe(&r.path, &loader->tidy[0]) || d->present == 0)
        return report_history_defect(loader, SL_MHL_PATH_UNSAFE, loader->manifest, "", err);
    return sl_mhl_index_add_record(&loader->history->references, &r, err);
}

static sl_rc index_folder_record(void *ctx, const struct sl_mhl_folder_record *r,
                                 struct sl_err *err)
{
    struct history_loader *loader = ctx;
    bool is_root = sl_mhl_path_is_dot(r->path);
    struct sl_view path = r->path, previous = r->previous;

    if (loader->standalone)
        return SL_OK;
    if ((!is_root && !make_path_safe(&path, &loader->tidy[0])) ||
        (previous.len > 0 && !make_path_safe(&previous, &loader->tidy[1])))
        return report_history_defect(loader, SL_MHL_PATH_UNSAFE, loader->manifest, "", err);
    if (previous.len > 0)
        SL_TRY(sl_mhl_index_record_folder_rename(&loader->history->folder_renames, previous, path,
                                                 err));
    struct sl_mhl_record content = { .path = path, .digests = r->content };
    struct sl_mhl_record structure = { .path = path, .digests = r->structure };
    loader->history->folder_hashes |= r->content.present | r->structure.present;
    SL_TRY(sl_mhl_index_add_record(&loader->history->contents, &content, err));
    return sl_mhl_index_add_record(&loader->history->structures, &structure, err);
}

/* Folders are compared only with the newest manifest, because files may have been added since an
 * older one. */
static void clear_folder_hashes(struct history_loader *loader)
{
    sl_mhl_index_clear(&loader->history->contents);
    sl_mhl_index_clear(&loader->history->structures);
    loader->history->folder_hashes = 0;
}

/* ---- reading manifest files ---- */

/* Opens a regular file on the card. Otherwise *ret stays closed, and a finding is reported. */
static sl_rc open_history_file(struct history_loader *loader, struct sl_view path,
                               enum sl_mhl_finding missing, enum sl_mhl_finding unreadable,
                               struct sl_fd *ret, struct sl_err *err)
{
    struct stat st = { 0 };

    ret->fd = sl_card_open_path(loader->env->card, path, O_NOFOLLOW | O_NONBLOCK);
    const int errnum = ret->fd >= 0 && ret->os->fstat(ret->os->self, ret->fd, &st) == 0 ? 0 : errno;
    if (errnum == 0 && S_ISREG(st.st_mode))
        return SL_OK;
    sl_fd_clear(ret);
    if (errnum == 0 || errnum == ELOOP || errnum == EXDEV || sl_errno_means_absent(errnum))
        return report_history_defect(loader, missing, path, "", err);
    const char *cause = strerrordesc_np(errnum);
    return report_history_defect(loader, unreadable, path, cause != NULL ? cause : "?", err);
}

/* Returns the length of `piece` without a final multi-byte character, which may be incomplete. */
static size_t utf8_safe_prefix_length(struct sl_view piece)
{
    size_t len = piece.len;

    while (len > piece.len - 3 && (piece.at[len - 1] & 0xc0) == 0x80)
        len--;
    return piece.at[len - 1] >= 0xc0 ? len - 1 : piece.len;
}

/* Sets *ret if the manifest declares an encoding other than UTF-8, and really is not UTF-8. The
 * whole file is scanned in that case, because a single file name may show the difference. */
static sl_rc manifest_needs_decoding(struct history_loader *loader, int fd, bool *ret,
                                     struct sl_err *err)
{
    ssize_t got = sl_os_pread_all(loader->env->os, fd, loader->piece, SL_XML_HEADER_BYTES, 0);
    struct sl_view piece = { loader->piece, got > 0 ? (size_t)got : 0 };
    bool declared = false;

    *ret = false;
    if (got > 0)
        SL_TRY(sl_xml_parser_detect_non_utf8(loader->env->xml, piece, &declared, err));
    if (got >= 0 && !declared)
        return SL_OK;
    for (uint64_t at = 0; got > 0 && !*ret && at < SL_MHL_MANIFEST_BYTES_MAX; at += piece.len) {
        got = sl_os_pread_all(loader->env->os, fd, loader->piece, PIECE_BYTES, (off_t)at);
        piece.len = got > 0 ? (size_t)got : 0;
        if (piece.len == PIECE_BYTES)
            piece.len = utf8_safe_prefix_length(piece);
        *ret = !sl_mhl_is_valid_xml_text(piece);
    }
    return got < 0 ? sl_fail_errno(err, _("cannot read a checksum manifest (MHL) on the card"))
                   : SL_OK;
}

/* Hashes the whole file, and parses it until the first error. A parse error goes to *parse_err; a
 * read error is returned. Unless `needs_hash` is set, reading stops at a parse error, because the
 * file may be gigabytes of unrelated data. */
static sl_rc scan_manifest(struct history_loader *loader, int fd, bool needs_hash,
                           struct sl_mhl_manifest *m, struct sl_err *parse_err, struct sl_err *err)
{
    const struct sl_os *os = loader->env->os;
    uint64_t at = 0;

    for (;;) {
        ssize_t got = sl_os_pread_all(os, fd, loader->piece, PIECE_BYTES, (off_t)at);
        if (got < 0)
            return sl_fail_errno(err, _("cannot read a checksum manifest (MHL) on the card"));
        if (got == 0)
            return parse_err->rc == SL_OK ? (void)sl_mhl_manifest_parse_end(m, parse_err),
                   SL_OK                  : SL_OK;
        at += (uint64_t)got;
        struct sl_view piece = { loader->piece, (size_t)got };
        sl_digest_set_update(loader->env->hashes, piece);
        if (parse_err->rc == SL_OK)
            (void)sl_mhl_manifest_parse(m, piece, parse_err);
        if (parse_err->rc != SL_OK && !needs_hash)
            return SL_OK;
        /* The limit ends the loop if the file keeps growing while it is read. */
        if (at > SL_MHL_MANIFEST_BYTES_MAX)
            return SL_OK;
    }
}

/* Returns the reference that parent history `i` has to the current manifest, or NULL. */
static struct sl_mhl_entry *find_parent_reference(const struct history_loader *loader, size_t i,
                                                  struct sl_mhl_entry *ret)
{
    struct sl_mhl_history *parent = loader->env->parents[i];
    struct sl_view relative;

    return sl_mhl_history_covers_path(parent, loader->manifest, &relative)
               ? sl_mhl_index_find(&parent->references, relative, ret)
               : NULL;
}

/* Gets the kinds of hash (SL_HASH_BIT mask) that parent histories record for the current manifest,
 * or 0 if none refers to it. */
static sl_rc get_parent_hash_kinds(const struct history_loader *loader, unsigned *ret,
                                   struct sl_err *err)
{
    bool is_unique = false;

    *ret = 0;
    SL_TRY(sl_mhl_is_spelling_unique(loader->env->locations, loader->manifest, &is_unique, err));
    for (size_t i = 0; i < loader->env->parent_count; i++) {
        struct sl_mhl_history *parent = loader->env->parents[i];
        struct sl_view relative;
        if (is_unique && sl_mhl_history_covers_path(parent, loader->manifest, &relative))
            SL_TRY(sl_mhl_index_merge_spellings(&parent->references, relative, err));
        struct sl_mhl_entry entry;
        *ret |= find_parent_reference(loader, i, &entry) != NULL ? entry.hash_mask : 0;
    }
    return SL_OK;
}

/* Returns whether a parent folder's history records a different hash for the current manifest. */
static bool visit_parent_references(struct history_loader *loader, const struct sl_digests *actual)
{
    bool differs = false;

    for (size_t i = 0; i < loader->env->parent_count; i++) {
        struct sl_mhl_history *parent = loader->env->parents[i];
        struct sl_mhl_entry entry;
        if (find_parent_reference(loader, i, &entry) == NULL)
            continue;
        entry.seen = true;
        sl_mhl_index_store_entry(&parent->references, &entry);
        differs |= sl_mhl_index_compare_entry(&parent->references, &entry, actual, NULL).differs;
    }
    return differs;
}

/* Returns whether the manifest has the hash that the chain file records. If so, `link` receives the
 * manifest's C4 hash, whichever kind it had before. */
static bool accept_chain_link(struct sl_mhl_chain_link *link, const struct sl_digests *actual)
{
    const uint8_t *expected = link->hash_kind == SL_HASH_C4 ? link->c4 : link->other_digest;

    if (memcmp(expected, actual->at[link->hash_kind], sl_digest_kind_bytes(link->hash_kind)) != 0)
        return false;
    memcpy(link->c4, actual->at[SL_HASH_C4], sizeof link->c4);
    link->hash_kind = SL_HASH_C4;
    return true;
}

static sl_rc begin_manifest_in_indexes(struct history_loader *loader, struct sl_err *err)
{
    const uint32_t generation = loader->standalone ? 0 : loader->history->generations;
    struct sl_view name = sl_mhl_path_basename(loader->manifest);

    SL_TRY(sl_mhl_index_begin_manifest(&loader->history->references, name, generation, err));
    SL_TRY(sl_mhl_index_begin_manifest(&loader->history->folder_renames, name, generation, err));
    return sl_mhl_index_begin_manifest(&loader->history->files, name, generation, err);
}

/* Returns the subfolder that contains the current manifest, if that is a standalone manifest that
 * describes a parent folder. Otherwise the result is empty. */
static struct sl_view manifest_subfolder(const struct history_loader *loader)
{
    struct sl_view relative = { 0 };
    const size_t name_len = sl_mhl_path_basename(loader->manifest).len;

    if (!loader->standalone ||
        !sl_mhl_history_covers_path(loader->history, loader->manifest, &relative) ||
        relative.len == name_len)
        return (struct sl_view){ 0 };
    return (struct sl_view){ relative.at, relative.len - name_len - 1 };
}

/* Reads one manifest into the history. `link` is its record in the chain file, or NULL if it has
 * none. */
static sl_rc index_manifest(struct history_loader *loader, int fd, struct sl_mhl_chain_link *link,
                            struct sl_err *err)
{
    struct sl_mhl_manifest_callbacks callbacks = { loader, index_file_record,
                                                   add_mhl_ignore_pattern, index_manifest_reference,
                                                   index_folder_record };
    SL_AUTO_FREE(mhl_manifest) *m = NULL;
    struct sl_digests digests;
    struct sl_err parse_err = { 0 };
    unsigned hash_kinds = 0;
    bool needs_decoding = false;

    if (!loader->standalone) {
        loader->history->generations++;
        clear_folder_hashes(loader);
    }
    (void)begin_manifest_in_indexes(loader, &parse_err);
    SL_TRY(get_parent_hash_kinds(loader, &hash_kinds, err));
    hash_kinds |= link != NULL ? SL_HASH_BIT(link->hash_kind) : 0;
    SL_TRY(sl_mhl_manifest_parser_new(loader->env->xml, &callbacks, &m, err));
    SL_TRY(manifest_needs_decoding(loader, fd, &needs_decoding, err));
    if (needs_decoding)
        sl_mhl_manifest_allow_non_utf8(m);
    loader->base.folder.len = 0;
    loader->manifest_dir = manifest_subfolder(loader);
    if (loader->standalone && loader->manifest_dir.len == 0)
        SL_TRY(sl_mhl_find_base_folder(loader->env, loader->manifest, fd, needs_decoding,
                                       &loader->base, err));
    SL_TRY(sl_digest_set_start(loader->env->hashes, SL_HASH_BIT(SL_HASH_C4) | hash_kinds, err));
    SL_TRY(scan_manifest(loader, fd, hash_kinds != 0, m, &parse_err, err));
    SL_TRY(sl_xml_parser_status(loader->env->xml, err));
    sl_digest_set_finish(loader->env->hashes, &digests);
    bool parent_differs = visit_parent_references(loader, &digests);
    if ((link != NULL && !accept_chain_link(link, &digests)) || parent_differs)
        SL_TRY(report_history_defect(loader, SL_MHL_MANIFEST_CHANGED, loader->manifest, "", err));
    if (parse_err.rc == SL_OK)
        parse_err.rc = sl_mhl_index_apply_file_renames(&loader->history->files, &parse_err);
    if (parse_err.rc != SL_OK && !loader->standalone)
        clear_folder_hashes(loader);
    if (parse_err.rc == SL_E_BROKEN || parse_err.rc == SL_E_USAGE)
        return report_history_defect(loader, SL_MHL_MANIFEST_BROKEN, loader->manifest,
                                     parse_err.text, err);
    if (parse_err.rc != SL_OK)
        return sl_fail_from(err, parse_err.rc, &parse_err);
    loader->findings->counts.standalone += loader->standalone;
    loader->findings->counts.generations += !loader->standalone;
    return SL_OK;
}

static sl_rc load_manifest(struct history_loader *loader, struct sl_view path,
                           struct sl_mhl_chain_link *link, struct sl_err *err)
{
    SL_AUTO_FD file = { .os = loader->env->os, .fd = -1 };

    loader->manifest = path;
    SL_TRY(open_history_file(loader, path, SL_MHL_MANIFEST_MISSING, SL_MHL_MANIFEST_BROKEN, &file,
                             err));
    if (file.fd < 0)
        return SL_OK;
    return index_manifest(loader, file.fd, link, err);
}

/* ---- reading and checking the chain file, which lists the manifests ---- */

/* Describes the defect in a chain file in which manifest number `current` follows number `last`. */
static void describe_chain_gap(uint32_t last, uint32_t current, char *ret, size_t capacity)
{
    if (current == last + 2)
        (void)snprintf(ret, capacity, "%u", last + 1);
    else if (current > last)
        (void)snprintf(ret, capacity, _("%u to %u"), last + 1, current - 1);
    else
        (void)snprintf(ret, capacity, _("manifest %u comes after manifest %u"), current, last);
}

static sl_rc report_chain_defects(struct history_loader *loader, struct sl_view path,
                                  struct sl_err *err)
{
    const struct sl_mhl_chain *c = &loader->history->chain;

    for (size_t i = 0; i < c->count; i++) {
        const struct sl_mhl_chain_link *link = &c->links[i];
        struct sl_mhl_record r = { .path = sl_view_of(link->path) };
        uint32_t last = i > 0 ? c->links[i - 1].number : 0;
        char text[80];
        if (sl_mhl_index_has_path(&loader->history->manifest_names, r.path) ||
            last == link->number) {
            (void)snprintf(text, sizeof text, "%u", link->number);
            SL_TRY(report_history_defect(loader, SL_MHL_CHAIN_DUPLICATE, path, text, err));
        } else if (link->number != last + 1) {
            describe_chain_gap(last, link->number, text, sizeof text);
            SL_TRY(report_history_defect(loader, SL_MHL_CHAIN_GAP, path, text, err));
        }
        SL_TRY(sl_mhl_index_add_record(&loader->history->manifest_names, &r, err));
    }
    return SL_OK;
}

static sl_rc report_if_chain_was_rewritten(struct history_loader *loader, struct sl_view path,
                                           struct sl_err *err)
{
    const struct sl_mhl_chain_head *known = &loader->env->head;
    struct sl_mhl_chain_head current;

    if (known->generations == 0 || loader->history->root.len > 0)
        return SL_OK;
    if (sl_mhl_chain_hash_first_links(&loader->history->chain, known->generations, &current) &&
        memcmp(current.sha256, known->sha256, sizeof current.sha256) == 0)
        return SL_OK;
    return report_history_defect(loader, SL_MHL_CHAIN_SHORT, path, "", err);
}

static sl_rc read_chain_file(struct history_loader *loader, struct sl_view path, struct sl_err *err)
{
    SL_AUTO_FD file = { .os = loader->env->os, .fd = -1 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MHL_CHAIN_BYTES_MAX);
    struct sl_err parse_err = { 0 };
    ssize_t got = 0;

    SL_TRY(open_history_file(loader, path, SL_MHL_CHAIN_MISSING, SL_MHL_CHAIN_BROKEN, &file, err));
    if (file.fd < 0)
        return SL_OK;
    while ((got = sl_os_pread_all(loader->env->os, file.fd, loader->piece, PIECE_BYTES,
                                  (off_t)text.len)) > 0) {
        if ((size_t)got > text.limit - text.len)
            return report_history_defect(loader, SL_MHL_CHAIN_BROKEN, path, "", err);
        SL_TRY(sl_buf_put(&text, (struct sl_view){ loader->piece, (size_t)got }, err));
    }
    if (got < 0)
        return sl_fail_errno(
            err, _("cannot read the index of the checksum manifests (MHL) on the card"));
    sl_rc rc = sl_mhl_chain_read(loader->env->xml, sl_buf_view(&text), &loader->history->chain,
                                 &parse_err);
    SL_TRY(sl_xml_parser_status(loader->env->xml, err));
    if (rc == SL_E_BROKEN)
        return report_history_defect(loader, SL_MHL_CHAIN_BROKEN, path, parse_err.text, err);
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &parse_err);
    loader->history->has_chain = true;
    return report_chain_defects(loader, path, err);
}

/* Collects the manifests' file names that are not plain ASCII, because the chain file may spell
 * them differently. Such names occur because they include the folder's name. */
static sl_rc index_non_ascii_names(struct history_loader *loader,
                                   const struct sl_mhl_location *locations, size_t count,
                                   struct sl_mhl_index *names_on_disk, struct sl_err *err)
{
    for (size_t i = 0; i < count; i++) {
        struct sl_mhl_record r = { .path = sl_mhl_path_basename(sl_mhl_location_path(
                                       loader->env->locations, &locations[i])) };
        if (!locations[i].standalone && !sl_mhl_path_is_plain_ascii(r.path))
            SL_TRY(sl_mhl_index_add_record(names_on_disk, &r, err));
    }
    return SL_OK;
}

static sl_rc read_manifests_in_chain(struct history_loader *loader,
                                     const struct sl_mhl_location *locations, size_t count,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(mhl_index) names_on_disk = sl_mhl_index_new(loader->env->pager, loader->env->key);

    SL_TRY(index_non_ascii_names(loader, locations, count, &names_on_disk, err));
    for (size_t i = 0; i < loader->history->chain.count; i++) {
        struct sl_mhl_chain_link *link = &loader->history->chain.links[i];
        struct sl_view name = sl_view_of(link->path);
        SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)2 * SL_PATH_MAX);
        SL_AUTO_CLEAR(buf) name_on_disk = { 0 };
        SL_TRY(sl_mhl_index_merge_spellings(&names_on_disk, name, err));
        SL_TRY(sl_mhl_index_get_listed_name(&names_on_disk, name, &name_on_disk, err));
        SL_TRY(sl_mhl_history_full_path(loader->history, sl_view_of(HISTORY_FOLDER), &path, err));
        SL_TRY(sl_mhl_path_append(&path, sl_buf_view(&name_on_disk), err));
        SL_TRY(load_manifest(loader, sl_buf_view(&path), link, err));
    }
    return SL_OK;
}

/* Sets *ret if the chain file lists the manifest at `path`. */
static sl_rc is_manifest_in_chain(struct history_loader *loader, struct sl_view path, bool *ret,
                                  struct sl_err *err)
{
    struct sl_view name = sl_mhl_path_basename(path);
    bool is_unique = false;

    SL_TRY(sl_mhl_is_spelling_unique(loader->env->locations, path, &is_unique, err));
    if (is_unique)
        SL_TRY(sl_mhl_index_merge_spellings(&loader->history->manifest_names, name, err));
    *ret = sl_mhl_index_has_path(&loader->history->manifest_names, name);
    return SL_OK;
}

/* Reads the standalone manifests, and reports each manifest in the ascmhl folder that the chain
 * file does not list. If the chain file is unreadable, those manifests are read too, because there
 * is nothing else to compare with. */
static sl_rc visit_unchained_manifests(struct history_loader *loader,
                                       const struct sl_mhl_location *locations, size_t count,
                                       struct sl_err *err)
{
    for (size_t i = 0; i < count; i++) {
        struct sl_view path = sl_mhl_location_path(loader->env->locations, &locations[i]);
        if (!sl_mhl_is_manifest_path(path)) /* This location is the "ascmhl" folder itself. */
            continue;
        loader->standalone = locations[i].standalone;
        bool accepted = loader->standalone || !loader->history->has_chain;
        if (accepted)
            SL_TRY(load_manifest(loader, path, NULL, err));
        else
            SL_TRY(is_manifest_in_chain(loader, path, &accepted, err));
        if (!accepted)
            SL_TRY(report_history_defect(loader, SL_MHL_MANIFEST_UNCHAINED, path, "", err));
    }
    return SL_OK;
}

static bool has_ascmhl_folder(const struct sl_mhl_location *locations, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (!locations[i].standalone)
            return true;
    }
    return false;
}

/* Sets `ahead_of_parent` if there is a parent history, and it does not refer to this history's
 * newest manifest. */
static sl_rc mark_if_newer_than_parent_history(struct history_loader *loader, struct sl_err *err)
{
    const struct sl_mhl_chain *chain = &loader->history->chain;
    SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)2 * SL_PATH_MAX);
    size_t i = loader->env->parent_count;
    struct sl_view relative;

    while (i > 0 && loader->env->parents[i - 1]->generations == 0)
        i--;
    if (i == 0 || loader->history->generations == 0)
        return SL_OK;
    loader->history->ahead_of_parent = true;
    if (chain->count == 0)
        return SL_OK;
    SL_TRY(sl_mhl_history_full_path(loader->history, sl_view_of(HISTORY_FOLDER), &path, err));
    SL_TRY(sl_mhl_path_append(&path, sl_view_of(chain->links[chain->count - 1].path), err));
    struct sl_mhl_history *parent = loader->env->parents[i - 1];
    if (!sl_mhl_history_covers_path(parent, sl_buf_view(&path), &relative))
        return SL_OK;
    /* The parent history may spell the path differently from the chain file. */
    SL_TRY(sl_mhl_index_merge_spellings(&parent->references, relative, err));
    loader->history->ahead_of_parent = !sl_mhl_index_has_path(&parent->references, relative);
    return SL_OK;
}

static sl_rc load_mhl_history(struct history_loader *loader, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) chain = sl_buf_upto((size_t)2 * SL_PATH_MAX);
    const struct sl_mhl_location *locations = NULL;
    size_t count = sl_mhl_locations_in_folder(loader->env->locations,
                                              sl_buf_view(&loader->history->root), &locations);
    bool has_history = has_ascmhl_folder(locations, count);

    SL_TRY(sl_mhl_history_full_path(loader->history, sl_view_of(CHAIN_PATH), &chain, err));
    if (has_history) {
        loader->findings->counts.histories++;
        SL_TRY(read_chain_file(loader, sl_buf_view(&chain), err));
        SL_TRY(read_manifests_in_chain(loader, locations, count, err));
    }
    SL_TRY(report_if_chain_was_rewritten(loader, sl_buf_view(&chain), err));
    SL_TRY(mark_if_newer_than_parent_history(loader, err));
    SL_TRY(visit_unchained_manifests(loader, locations, count, err));
    SL_TRY(sl_mhl_index_apply_folder_renames(&loader->history->files,
                                             &loader->history->folder_renames, err));
    return sl_mhl_index_apply_folder_renames(&loader->history->references,
                                             &loader->history->folder_renames, err);
}

sl_rc sl_mhl_history_load(const struct sl_mhl_check_env *env, struct sl_view root,
                          struct sl_mhl_finding_sink *findings, struct sl_mhl_history **ret,
                          struct sl_err *err)
{
    SL_AUTO_FREE(mhl_history) *h = calloc(1, sizeof *h);
    struct history_loader loader = { .env = env,
                                     .history = h,
                                     .findings = findings,
                                     .base = { .folder = sl_buf_upto(SL_PATH_MAX) },
                                     .tidy = { sl_buf_upto(SL_XML_TEXT_MAX),
                                               sl_buf_upto(SL_XML_TEXT_MAX) },
                                     .piece = malloc(PIECE_BYTES) };
    sl_rc rc = h == NULL || loader.piece == NULL ? sl_fail_memory(err) : SL_OK;

    if (rc == SL_OK) {
        h->intact = true;
        h->root = sl_buf_upto(SL_PATH_MAX);
        h->ignore = sl_mhl_ignore_make_empty();
        h->files = sl_mhl_index_new(env->pager, env->key);
        h->manifest_names = sl_mhl_index_new(env->pager, env->key);
        h->references = sl_mhl_index_new(env->pager, env->key);
        h->folder_renames = sl_mhl_index_new(env->pager, env->key);
        h->contents = sl_mhl_index_new(env->pager, env->key);
        h->structures = sl_mhl_index_new(env->pager, env->key);
        rc = sl_buf_put(&h->root, root, err);
    }
    if (rc == SL_OK)
        rc = load_mhl_history(&loader, err);
    free(loader.piece);
    sl_buf_clear(&loader.tidy[0]);
    sl_buf_clear(&loader.tidy[1]);
    sl_buf_clear(&loader.base.folder);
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
    sl_mhl_index_clear(&h->files);
    sl_mhl_index_clear(&h->manifest_names);
    sl_mhl_index_clear(&h->references);
    sl_mhl_index_clear(&h->folder_renames);
    sl_mhl_index_clear(&h->contents);
    sl_mhl_index_clear(&h->structures);
    sl_mhl_ignore_clear(&h->ignore);
    free(h);
}
