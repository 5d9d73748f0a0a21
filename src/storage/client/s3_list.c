/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the objects in an S3 store. Each XML page is accepted completely or not at all. Names that
 * Safelight never creates are counted and skipped. A store sends names in byte order, so ours must
 * increase from page to page; this detects a listing that loops.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "client/s3.h"
#include "xml/xml.h"

/* ---- one page ---- */

struct reading {
    struct s3_page page;
    const char *root;
    enum sl_object_kind kind;
    char rest[SL_OBJECT_TEXT]; /* of the key at hand, behind the root */
    bool has_key, has_more, in_list;
    uint64_t size; /* UINT64_MAX: not said */
};

/* How stores write the keys of a list: as they are, with percents, and with '+' for a blank too
 * (AWS and MinIO do, Ceph does not). They need not say which. */
enum writing { AS_IT_IS, PERCENTS, PERCENTS_AND_PLUS, WRITINGS };

/* The next byte of a key that is written so. */
static uint8_t next_byte(struct sl_view *in, enum writing how)
{
    uint8_t c = in->at[0];
    size_t len = 1;

    if (how != AS_IT_IS && c == '%' && in->len > 2 && sl_hex_digit_any(in->at[1]) >= 0 &&
        sl_hex_digit_any(in->at[2]) >= 0) {
        c = (uint8_t)(sl_hex_digit_any(in->at[1]) << 4 | sl_hex_digit_any(in->at[2]));
        len = 3;
    } else if (how == PERCENTS_AND_PLUS && c == '+') {
        c = ' ';
    }
    in->at += len;
    in->len -= len;
    return c;
}

/* What stands behind `root` in a key, or false where the key does not begin with it. What is too
 * long or has NUL in it is no name of ours, and gives "". */
static bool read_rest(struct sl_view in, enum writing how, const char *root,
                      char ret[SL_OBJECT_TEXT])
{
    size_t len = 0;

    for (; *root != '\0'; root++)
        if (in.len == 0 || next_byte(&in, how) != (uint8_t)*root)
            return false;
    while (in.len > 0) {
        uint8_t c = next_byte(&in, how);
        if (c == '\0' || len + 1 >= SL_OBJECT_TEXT) {
            len = 0;
            break;
        }
        ret[len++] = (char)c;
    }
    ret[len] = '\0';
    return true;
}

/* The store was asked for what begins with `root`: the one writing in which the key does is meant.
 * Where there is none, ours may stand in the list and not be known again, and a list without them
 * would say that there is no film. */
static sl_rc read_key(struct reading *r, struct sl_view text, struct sl_err *err)
{
    for (enum writing how = AS_IT_IS; how < WRITINGS; how++)
        if (read_rest(text, how, r->root, r->rest))
            return SL_OK;
    return sl_fail(err, SL_E_BROKEN,
                   _("the S3 server's file list contains files outside the requested folder"));
}

static sl_rc end_entry(struct reading *r, struct sl_err *err)
{
    struct s3_entry e = { .bytes = r->size };
    struct s3_page *p = &r->page;

    if (!r->has_key || r->size == UINT64_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("an item in the S3 server's file list has no name or no size"));
    struct sl_view key = sl_view_of(r->rest);
    if (sl_object_read(key, &e.name, NULL) != SL_OK || e.name.kind != r->kind) {
        p->odd++;
        return SL_OK;
    }
    SL_TRY(sl_grow((void **)&p->entries, p->count, &p->room, sizeof *p->entries, err));
    p->entries[p->count++] = e;
    return SL_OK;
}

static sl_rc end_of_list_field(struct reading *r, const char *name, struct sl_view text,
                               struct sl_err *err)
{
    if (strcmp(name, "Contents") == 0)
        return end_entry(r, err);
    if (strcmp(name, "IsTruncated") == 0) {
        if (r->has_more || (!sl_view_is(text, "true") && !sl_view_is(text, "false")))
            return sl_fail(err, SL_E_BROKEN,
                           _("the S3 server's file list does not say whether more pages follow"));
        r->has_more = true;
        r->page.more = sl_view_is(text, "true");
    }
    if (strcmp(name, "NextContinuationToken") == 0) {
        if (text.len > S3_TOKEN_MAX || memchr(text.at, '\0', text.len) != NULL)
            return sl_fail(err, SL_E_BROKEN,
                           _("the S3 server's file list is invalid: its marker for the next page "
                             "is over %u bytes"),
                           S3_TOKEN_MAX);
        memcpy(r->page.next, text.at, text.len);
        r->page.next[text.len] = '\0';
    }
    return SL_OK;
}

static sl_rc see(void *who, const char *space, const char *name, unsigned depth,
                 struct sl_view text, struct sl_err *err)
{
    struct reading *r = who;

    (void)space; /* some stores leave it out, and some say their own */
    if (depth == 1 && text.at == NULL && strcmp(name, "ListBucketResult") != 0)
        return sl_fail(err, SL_E_BROKEN, _("the S3 server did not return the requested file list"));
    if (depth == 2 && text.at == NULL && strcmp(name, "Contents") == 0) {
        r->in_list = true;
        r->has_key = false;
        r->size = UINT64_MAX;
    }
    if (text.at == NULL)
        return SL_OK;
    if (depth == 2) {
        r->in_list = false;
        return end_of_list_field(r, name, text, err);
    }
    if (depth == 3 && r->in_list && strcmp(name, "Key") == 0) {
        r->has_key = true;
        return read_key(r, text, err);
    }
    if (depth == 3 && r->in_list && strcmp(name, "Size") == 0)
        r->size = sl_view_number(text);
    return SL_OK;
}

sl_rc sl_keeper_s3_page(struct sl_view in, const char *root, enum sl_object_kind kind,
                        struct s3_page *ret, struct sl_err *err)
{
    struct reading r = { .root = root, .kind = kind };
    sl_rc rc = sl_xml_read(in, see, &r, err);

    if (rc == SL_OK && !r.has_more)
        rc = sl_fail(err, SL_E_BROKEN,
                     _("the S3 server's file list does not say whether more pages follow"));
    if (rc == SL_OK && r.page.more && r.page.next[0] == '\0')
        rc = sl_fail(
            err, SL_E_BROKEN,
            _("the S3 server's file list has more pages, but does not say how to get them"));
    if (rc != SL_OK)
        sl_keeper_s3_page_clear(&r.page);
    *ret = r.page;
    return rc;
}

void sl_keeper_s3_page_clear(struct s3_page *p)
{
    free(p->entries);
    *p = (struct s3_page){ 0 };
}

/* ---- all pages ---- */

struct listing {
    struct s3_keeper *keeper;
    enum sl_object_kind kind;
    sl_keeper_each each;
    void *who;
    uint64_t odd, seen;
    unsigned empty; /* pages in a row without anything of ours */
    struct sl_object last;
    char prefix[S3_KEY_TEXT], token[S3_TOKEN_MAX + 1];
};

static sl_rc fetch_page(struct listing *l, struct s3_page *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(S3_PAGE_MAX);
    struct s3_said said = { 0 };
    char most[16];
    struct s3_call call = { .method = "GET",
                            .as = S3_AS_READER,
                            .query = { { "encoding-type", "url" },
                                       { "list-type", "2" },
                                       { "max-keys", most },
                                       { "prefix", l->prefix } },
                            .query_count = 4,
                            .grow = &body };

    (void)snprintf(most, sizeof most, "%u", S3_PAGE_NAMES);
    if (l->token[0] != '\0')
        call.query[call.query_count++] = (struct sl_s3_pair){ "continuation-token", l->token };
    SL_TRY(sl_keeper_s3_ask(l->keeper, &call, &said, err));
    if (!s3_good(&said))
        return sl_keeper_s3_trouble(l->keeper, &said, _("list the bucket"), err);
    return sl_keeper_s3_page(sl_buf_view(&body), l->keeper->root, l->kind, ret, err);
}

static sl_rc tell(struct listing *l, const struct s3_page *p, struct sl_err *err)
{
    for (size_t i = 0; i < p->count; i++) {
        const struct s3_entry *e = &p->entries[i];
        if (l->seen > 0 && memcmp(e->name.name, l->last.name, sizeof l->last.name) <= 0)
            return sl_fail(err, SL_E_BROKEN,
                           _("the S3 server's file list repeats itself or is not sorted"));
        if (l->seen++ >= S3_NAMES_MAX)
            return sl_fail(err, SL_E_BROKEN,
                           _("the S3 server's file list does not end: the server may be faulty"));
        l->last = e->name;
        SL_TRY(l->each(l->who, &e->name, e->bytes, err));
    }
    return SL_OK;
}

/* A list that goes on has to go on to somewhere else, and to come to something. */
static sl_rc judge_next(struct listing *l, const struct s3_page *p, struct sl_err *err)
{
    l->empty = p->count > 0 ? 0 : l->empty + 1;
    if (strcmp(l->token, p->next) == 0)
        return sl_fail(err, SL_E_BROKEN, _("the S3 server's file list repeats the same page"));
    if (l->empty > S3_EMPTY_PAGES)
        return sl_fail(err, SL_E_BROKEN,
                       _("the S3 server's file list does not end: the server may be faulty"));
    memcpy(l->token, p->next, sizeof l->token);
    return SL_OK;
}

static sl_rc walk(struct listing *l, struct sl_err *err)
{
    for (bool more = true; more;) {
        struct s3_page p = { 0 };
        SL_TRY(fetch_page(l, &p, err));
        sl_rc rc = tell(l, &p, err);
        l->odd += p.odd;
        more = p.more;
        if (rc == SL_OK && more)
            rc = judge_next(l, &p, err);
        sl_keeper_s3_page_clear(&p);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_keeper_s3_list(struct sl_keeper *keeper, enum sl_object_kind kind, sl_keeper_each each,
                        void *who, uint64_t *odd, struct sl_err *err)
{
    struct s3_keeper *k = s3_mine(keeper);
    struct listing *l = calloc(1, sizeof *l);

    if (l == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate %zu bytes"), sizeof *l);
    l->keeper = k;
    l->kind = kind;
    l->each = each;
    l->who = who;
    (void)snprintf(l->prefix, sizeof l->prefix, "%.*s%c/", (int)sizeof l->prefix - 4, k->root,
                   (int)kind);
    sl_rc rc = walk(l, err);
    if (rc == SL_OK)
        *odd = l->odd;
    free(l);
    return rc;
}
