/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streaming decoder for ASC MHL and classic MHL manifests, which passes each record to a callback.
 */
#include "mhl/manifest.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "mhl/text.h"
#include "xml/xml.h"

#define ASC "urn:ASC:MHL:v2.0"

enum where { ELSEWHERE, IN_HASHES, IN_HASH, IN_FOLDER, IN_IGNORE, IN_REFERENCE };

struct sl_mhl_manifest {
    struct sl_mhl_manifest_ears ears;
    struct sl_xml_document xml;
    bool classic, known;
    enum where where;
    struct sl_buf path, previous;
    struct sl_mhl_record record; /* being put together */
    struct sl_mhl_record second; /* of the same file, where it has two digests of a kind */
    struct sl_mhl_folder_record folder;
    struct sl_digests *part;   /* of the folder: what is open of its two hashes, or NULL */
    enum sl_mhl_action action; /* of the digest whose element is open */
    struct sl_digests named;   /* of the manifest that is referred to */
};

static bool size_of(struct sl_view text, uint64_t *ret)
{
    return sl_mhl_read_number(text, 16, ret) && *ret <= SL_FILE_BYTES_MAX;
}

static enum sl_mhl_action action_of(const struct sl_xml_attributes *a)
{
    struct sl_view v;

    if (!sl_xml_attribute(a, "action", &v))
        return SL_MHL_UNSAID;
    return sl_view_is(v, "original") ? SL_MHL_ORIGINAL
           : sl_view_is(v, "verified")
               ? SL_MHL_VERIFIED
               : SL_MHL_FAILED; /* a word that nobody knows is no reference */
}

static sl_rc root_begins(struct sl_mhl_manifest *m, const char *space, const char *name,
                         const struct sl_xml_attributes *a, struct sl_err *err)
{
    struct sl_view version = { 0 };
    bool named = strcmp(name, "hashlist") == 0 && sl_xml_attribute(a, "version", &version);

    m->classic = space[0] == '\0';
    if (named && strcmp(space, ASC) == 0 && sl_view_is(version, "2.0"))
        return SL_OK;
    if (named && m->classic && version.len > 2 && memcmp(version.at, "1.", 2) == 0)
        return SL_OK;
    return sl_fail(err, SL_E_BROKEN,
                   _("the file is not an ASC MHL 2.0 or MHL 1.x checksum manifest"));
}

static void hash_begins(struct sl_mhl_manifest *m)
{
    m->where = IN_HASH;
    m->path.len = m->previous.len = 0;
    m->record.has_size = m->record.exists = false;
    m->record.digests.have = m->record.unread = 0;
    m->second.digests.have = 0;
}

/* <roothash>, or <directoryhash>, whose path is still to come. */
static sl_rc folder_begins(struct sl_mhl_manifest *m, const char *path, struct sl_err *err)
{
    m->where = IN_FOLDER;
    m->part = NULL;
    m->folder.content.have = m->folder.structure.have = 0;
    m->path.len = m->previous.len = 0;
    return sl_mhl_put_text(&m->path, path, err);
}

static sl_rc begins(void *who, const char *space, const char *name, unsigned depth,
                    const struct sl_xml_attributes *a, struct sl_err *err)
{
    struct sl_mhl_manifest *m = who;
    struct sl_view size;

    if (depth == 1)
        return root_begins(m, space, name, a, err);
    if (depth == 2 && strcmp(name, "hashes") == 0)
        m->where = IN_HASHES;
    else if (strcmp(name, "hash") == 0 && depth == (m->classic ? 2 : 3) &&
             (m->classic || m->where == IN_HASHES))
        hash_begins(m);
    else if (depth == 3 && m->where == IN_HASHES && strcmp(name, "directoryhash") == 0)
        return folder_begins(m, "", err);
    else if (depth == 3 && !m->classic && strcmp(name, "roothash") == 0)
        return folder_begins(m, ".", err);
    else if (m->where == IN_FOLDER && depth == 4)
        m->part = strcmp(name, "content") == 0     ? &m->folder.content
                  : strcmp(name, "structure") == 0 ? &m->folder.structure
                                                   : NULL;
    else if (depth == 3 && strcmp(name, "ignore") == 0)
        m->where = IN_IGNORE;
    else if (depth == 3 && strcmp(name, "hashlistreference") == 0) {
        m->where = IN_REFERENCE;
        m->path.len = 0;
        m->named.have = 0;
    } else if (m->where == IN_HASH && depth == 4 && !m->classic) {
        m->action = action_of(a);
        if (strcmp(name, "path") == 0 && sl_xml_attribute(a, "size", &size))
            m->record.has_size = size_of(size, &m->record.size);
    }
    return SL_OK;
}

static sl_rc keep(struct sl_buf *b, struct sl_view text, struct sl_err *err)
{
    b->len = 0;
    return sl_buf_put(b, text, err);
}

/* What may stand in <hash> and is no hash. */
static bool is_no_hash(const char *name)
{
    static const char *const others[] = { "metadata",     "lastmodificationdate",
                                          "creationdate", "hashdate",
                                          "null",         NULL };

    for (const char *const *at = others; *at != NULL; at++) {
        if (strcmp(name, *at) == 0)
            return true;
    }
    return false;
}

static void digest_ends(struct sl_mhl_manifest *m, const char *name, struct sl_view text)
{
    struct sl_mhl_record *r = &m->record;
    uint8_t digest[SL_HASH_BYTES_MAX];
    enum sl_trade_hash kind = SL_HASH_COUNT;
    bool good = false;

    if (!sl_hash_read(name, sl_xml_trimmed(text), &kind, &good, digest)) {
        r->unread |= is_no_hash(name) ? 0 : SL_HASH_BIT(SL_HASH_COUNT);
        return;
    }
    if (!good) {
        r->unread |= SL_HASH_BIT(kind);
        return;
    }
    if ((r->digests.have & SL_HASH_BIT(kind)) != 0 &&
        memcmp(r->digests.at[kind], digest, sl_hash_bytes(kind)) != 0)
        r = &m->second;
    if (kind == SL_HASH_XXH64 && (r->digests.have & SL_HASH_BIT(kind)) == 0)
        r->either_way = strcmp(name, SL_HASH_EITHER_WAY) == 0;
    memcpy(r->digests.at[kind], digest, sl_hash_bytes(kind));
    r->digests.have |= SL_HASH_BIT(kind);
    r->action[kind] = m->classic ? SL_MHL_ORIGINAL : m->action;
}

/* An element directly in <hash>. */
static sl_rc in_hash_ends(struct sl_mhl_manifest *m, const char *name, struct sl_view text,
                          struct sl_err *err)
{
    if (strcmp(name, m->classic ? "file" : "path") == 0)
        return keep(&m->path, text, err);
    if (!m->classic && strcmp(name, "previousPath") == 0)
        return keep(&m->previous, text, err);
    if (m->classic && strcmp(name, "size") == 0)
        m->record.has_size = size_of(sl_xml_trimmed(text), &m->record.size);
    else if (m->classic && strcmp(name, "null") == 0)
        m->record.exists = true;
    else
        digest_ends(m, name, text);
    return SL_OK;
}

static sl_rc hash_ends(struct sl_mhl_manifest *m, struct sl_err *err)
{
    m->where = m->classic ? ELSEWHERE : IN_HASHES;
    m->known = true;
    if (m->path.len == 0)
        return SL_OK;
    m->record.path = m->second.path = sl_buf_view(&m->path);
    m->record.previous = m->second.previous = sl_buf_view(&m->previous);
    SL_TRY(m->ears.record(m->ears.who, &m->record, err));
    return m->second.digests.have != 0 ? m->ears.record(m->ears.who, &m->second, err) : SL_OK;
}

/* Of a folder or a manifest: what is no digest is not there to compare with. */
static void take_digest(struct sl_digests *d, const char *name, struct sl_view text)
{
    uint8_t digest[SL_HASH_BYTES_MAX];
    enum sl_trade_hash kind;
    bool good = false;

    if (!sl_hash_read(name, sl_xml_trimmed(text), &kind, &good, digest) || !good)
        return;
    memcpy(d->at[kind], digest, sl_hash_bytes(kind));
    d->have |= SL_HASH_BIT(kind);
}

/* An element in <roothash> or <directoryhash>. */
static sl_rc in_folder_ends(struct sl_mhl_manifest *m, const char *name, unsigned depth,
                            struct sl_view text, struct sl_err *err)
{
    if (depth == 4 && strcmp(name, "path") == 0)
        return keep(&m->path, text, err);
    if (depth == 4 && strcmp(name, "previousPath") == 0)
        return keep(&m->previous, text, err);
    if (depth == 5 && m->part != NULL)
        take_digest(m->part, name, text);
    return SL_OK;
}

static sl_rc folder_ends(struct sl_mhl_manifest *m, const char *name, struct sl_err *err)
{
    m->where = strcmp(name, "directoryhash") == 0 ? IN_HASHES : ELSEWHERE;
    m->folder.path = sl_buf_view(&m->path);
    m->folder.previous = sl_buf_view(&m->previous);
    return m->path.len > 0 && m->ears.folder != NULL ? m->ears.folder(m->ears.who, &m->folder, err)
                                                     : SL_OK;
}

static sl_rc in_reference_ends(struct sl_mhl_manifest *m, const char *name, struct sl_view text,
                               struct sl_err *err)
{
    if (strcmp(name, "path") == 0)
        return keep(&m->path, text, err);
    take_digest(&m->named, name, text);
    return SL_OK;
}

static sl_rc ends(void *who, const char *space, const char *name, unsigned depth,
                  struct sl_view text, struct sl_err *err)
{
    struct sl_mhl_manifest *m = who;

    (void)space;
    if (m->where == IN_HASH && depth == (m->classic ? 2 : 3))
        return hash_ends(m, err);
    if (m->where == IN_HASH && depth == (m->classic ? 3 : 4))
        return in_hash_ends(m, name, text, err);
    if (m->where == IN_FOLDER)
        return depth == 3 ? folder_ends(m, name, err) : in_folder_ends(m, name, depth, text, err);
    if (m->where == IN_IGNORE && depth == 4 && strcmp(name, "pattern") == 0)
        return m->ears.pattern != NULL ? m->ears.pattern(m->ears.who, text, err) : SL_OK;
    if (m->where == IN_REFERENCE && depth == 4)
        return in_reference_ends(m, name, text, err);
    if (m->where == IN_REFERENCE && depth == 3) {
        m->where = ELSEWHERE;
        return m->ears.reference != NULL
                   ? m->ears.reference(m->ears.who, sl_buf_view(&m->path), &m->named, err)
                   : SL_OK;
    }
    if (depth == 2 || (m->where == IN_IGNORE && depth == 3))
        m->where = ELSEWHERE;
    return SL_OK;
}

sl_rc sl_mhl_manifest_new(struct sl_xml_parser *parser, const struct sl_mhl_manifest_ears *ears,
                          struct sl_mhl_manifest **ret, struct sl_err *err)
{
    SL_AUTO_FREE(mhl_manifest) *m = calloc(1, sizeof *m);

    SL_TRY(sl_have(m, err));
    m->ears = *ears;
    m->path = sl_buf_upto(SL_XML_TEXT_MAX);
    m->previous = sl_buf_upto(SL_XML_TEXT_MAX);
    m->xml = (struct sl_xml_document){ .parser = parser,
                                       .callbacks = { m, begins, ends },
                                       .bytes_max = SL_MHL_MANIFEST_BYTES_MAX };
    *ret = SL_TAKE(m);
    return SL_OK;
}

void sl_mhl_manifest_free(struct sl_mhl_manifest *m)
{
    if (m == NULL)
        return;
    sl_xml_document_clear(&m->xml);
    sl_buf_clear(&m->path);
    sl_buf_clear(&m->previous);
    free(m);
}

void sl_mhl_manifest_decode(struct sl_mhl_manifest *m)
{
    m->xml.encoded = true;
}

sl_rc sl_mhl_manifest_put(struct sl_mhl_manifest *m, struct sl_view in, struct sl_err *err)
{
    return sl_xml_document_put(&m->xml, in, err);
}

sl_rc sl_mhl_manifest_end(struct sl_mhl_manifest *m, struct sl_err *err)
{
    return sl_xml_document_end(&m->xml, err);
}
