/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and parses the text of a vault file, which holds a production's settings, keys and
 * keepers. It has one fact per line, with fields separated by single spaces; a keeper's location is
 * last because it may contain spaces. Identities use age's own format, so that `age -d` and `grep`
 * can extract them without Safelight (docs/editor/recover.md).
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "format/bundle.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/home.h"

/* Earlier versions refuse the second: they would ask trustees who have no shares any more. */
#define FIRST_LINE      "safelight-home 1"
#define FIRST_OF_HEIRED "safelight-home 2"
#define FIRST_OF_BUNDLE "safelight-home 3"

sl_rc sl_vault_new(struct sl_vault **ret, struct sl_err *err)
{
    *ret = calloc(1, sizeof **ret);
    return sl_have(*ret, err);
}

void sl_vault_free(struct sl_vault *v)
{
    if (v == NULL)
        return;
    sl_secret_free(v->sign.bytes);
    sl_secret_free(v->state.bytes);
    sl_secret_free(v->voice.bytes);
    sl_age_identity_free(v->care_identity);
    sl_age_identity_free(v->person);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_secret_free(v->access[i]);
    for (size_t i = 0; i < SL_LOCKERS_MAX; i++) {
        sl_age_identity_free(v->locker_identities[i]);
        sl_buf_clear(&v->sealed[i]);
    }
    free(v->remembered);
    sl_buf_clear(&v->test_locker);
    sl_buf_clear(&v->test_request);
    sl_buf_clear(&v->bundle);
    sl_wipe(v->net.proxy, sizeof v->net.proxy); /* it may hold a password */
    free(v);
}

int sl_vault_locker(const struct sl_vault *v, const char *alias)
{
    for (size_t i = v->locker_count; i > 0; i--) /* the newest epoch stands last */
        if (strcmp(v->lockers[i - 1].alias, alias) == 0)
            return (int)i - 1;
    return -1;
}

int sl_vault_locker_of(const struct sl_vault *v, const struct sl_id *id, uint32_t epoch)
{
    for (size_t i = 0; i < v->locker_count; i++)
        if (sl_id_same(&v->lockers[i].id, id) && v->lockers[i].epoch == epoch)
            return (int)i;
    return -1;
}

const struct sl_trustee_info *sl_vault_trustees(const struct sl_vault *v, size_t *count)
{
    bool heirs = v->heirs.quorum_bytes > 0;

    *count = heirs ? v->heirs.count : v->trustee_count;
    return heirs ? v->heirs.trustees : v->trustees;
}

bool sl_vault_holds_lockers(const struct sl_vault *v)
{
    return v->quorum_bytes == 0 && v->role == SL_ROLE_MAKER;
}

size_t sl_vault_openers(const struct sl_vault *v, struct sl_age_identity *ret[SL_VAULT_OPENERS_MAX])
{
    size_t count = 0;

    for (size_t i = 0; i < v->locker_count; i++)
        if (v->locker_identities[i] != NULL)
            ret[count++] = v->locker_identities[i];
    if (v->person != NULL)
        ret[count++] = v->person;
    return count;
}

/* ---- writing ---- */

/* Each puts what stands before it, too. */
static void put_text(struct sl_pen *p, const char *before, const char *text)
{
    sl_pen_bytes(p, before, strlen(before));
    sl_pen_bytes(p, text, strlen(text));
}

static void put_hex(struct sl_pen *p, const char *before, struct sl_view in)
{
    put_text(p, before, "");
    for (size_t i = 0; i < in.len; i++) {
        char two[2];

        sl_hex_write((struct sl_view){ in.at + i, 1 }, two);
        sl_pen_bytes(p, two, sizeof two);
        sl_wipe(two, sizeof two);
    }
}

static void put_number(struct sl_pen *p, const char *before, uint64_t n)
{
    char digits[24];

    (void)snprintf(digits, sizeof digits, "%ju", (uintmax_t)n);
    put_text(p, before, digits);
}

static sl_rc put_identity(struct sl_pen *p, const char *before, const struct sl_age_identity *id,
                          struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(sl_age_identity_text(id, &text, err));
    put_text(p, before, "");
    sl_pen_bytes(p, sl_secret_expose(text).at, SL_AGE_IDENTITY_TEXT - 1);
    return SL_OK;
}

static void put_recipient(struct sl_pen *p, const char *before, const struct sl_age_recipient *r)
{
    char text[SL_AGE_RECIPIENT_TEXT];

    sl_age_recipient_text(r, text);
    put_text(p, before, text);
}

static void put_trustees(struct sl_pen *p, const char *before, const struct sl_trustee_info *at,
                         size_t count)
{
    for (size_t i = 0; i < count; i++) {
        put_text(p, before, at[i].alias);
        put_recipient(p, " ", &at[i].recipient);
    }
}

/* Only the lockers from setup (LOCKER-8), with identities only where no trustees are needed. */
static sl_rc put_lockers(struct sl_pen *p, const struct sl_vault *v, struct sl_err *err)
{
    for (size_t i = 0; i < v->locker_count; i++) {
        const struct sl_locker_info *l = &v->lockers[i];
        if (v->later[i].is)
            continue;
        put_hex(p, "\nlocker ", (struct sl_view){ l->id.bytes, sizeof l->id.bytes });
        put_number(p, " ", l->epoch);
        put_text(p, " ", l->alias);
        put_recipient(p, " ", &l->recipient);
        if (v->locker_identities[i] != NULL && sl_vault_holds_lockers(v))
            SL_TRY(put_identity(p, " ", v->locker_identities[i], err));
        if (v->sealed[i].len > 0)
            put_hex(p, "\nsealed ", sl_buf_view(&v->sealed[i]));
    }
    return SL_OK;
}

static const char *first_line(const struct sl_vault *v)
{
    if (v->bundle.len > 0)
        return FIRST_OF_BUNDLE;
    return v->heirs.quorum_bytes > 0 ? FIRST_OF_HEIRED : FIRST_LINE;
}

sl_rc sl_vault_write(const struct sl_vault *v, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *whole = NULL;

    SL_TRY(sl_secret_blank(SL_VAULT_TEXT_MAX, &whole, err));
    struct sl_buf text = sl_buf_fixed(sl_secret_fill(whole), SL_VAULT_TEXT_MAX);
    struct sl_pen p = sl_pen_to(&text, NULL);

    /* The production, and this home's own keys. */
    put_text(&p, first_line(v), "\nalias ");
    put_text(&p, v->alias, "");
    put_hex(&p, "\nproduction ", (struct sl_view){ v->production, sizeof v->production });
    put_hex(&p, "\nmaker ", (struct sl_view){ v->maker, sizeof v->maker });
    put_number(&p, "\nrole ", v->role);
    put_number(&p, "\nneed ", v->need);
    put_hex(&p, "\nsign ", sl_secret_expose(v->sign.bytes));
    put_hex(&p, "\nstate ", sl_secret_expose(v->state.bytes));
    if (v->net.proxy[0] != '\0')
        put_text(&p, "\nproxy ", v->net.proxy);
    put_recipient(&p, "\ncare ", &v->care);
    if (v->care_identity != NULL)
        SL_TRY(put_identity(&p, " ", v->care_identity, err));
    if (v->person != NULL)
        SL_TRY(put_identity(&p, "\nperson ", v->person, err));

    /* The trustees, and the test that their shares open. */
    if (v->quorum_bytes > 0) {
        put_hex(&p, "\nquorum ", (struct sl_view){ v->quorum, v->quorum_bytes });
        put_hex(&p, "\ntest ", sl_buf_view(&v->test_locker));
        put_hex(&p, " ", sl_buf_view(&v->test_request));
        put_trustees(&p, "\ntrustee ", v->trustees, v->trustee_count);
    }
    if (v->heirs.quorum_bytes > 0) {
        put_hex(&p, "\nheirs ", (struct sl_view){ v->heirs.quorum, v->heirs.quorum_bytes });
        put_trustees(&p, "\nheir ", v->heirs.trustees, v->heirs.count);
        if (v->voice.bytes != NULL)
            put_hex(&p, "\nvoice ", sl_secret_expose(v->voice.bytes));
    }

    SL_TRY(put_lockers(&p, v, err));
    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_keeper_info *k = &v->keepers[i];
        put_hex(&p, "\nkeeper ", (struct sl_view){ k->id.bytes, sizeof k->id.bytes });
        put_number(&p, " ", k->shard);
        put_text(&p, " ", k->alias);
        put_text(&p, " ", k->url);
        if (k->labels[0] != '\0')
            put_text(&p, "\nlabels ", k->labels);
        if (v->access[i] != NULL)
            put_hex(&p, "\naccess ", sl_secret_expose(v->access[i]));
    }
    if (v->bundle.len > 0)
        put_hex(&p, "\nbundle ", sl_buf_view(&v->bundle));

    put_text(&p, "\nend\n", "");
    if (sl_pen_done(&p) != SL_OK)
        return sl_fail(err, SL_E_USAGE,
                       _("this production's settings are too large to store in a key folder"));
    return sl_secret_copy(sl_buf_view(&text), ret, err);
}

/* ---- reading ---- */

static bool take_hex(struct sl_view *line, uint8_t *to, size_t len)
{
    return sl_hex_read(sl_view_until(line, ' '), to, len);
}

/* Hex of any length that fits; at least one byte. */
static bool take_some_hex(struct sl_view *line, struct sl_buf *ret, size_t most)
{
    struct sl_view rest = *line;
    size_t len = sl_view_until(&rest, ' ').len / 2;
    uint8_t bytes[SL_CARRIED_MAX];

    if (ret->len > 0 || len == 0 || len > most || len > sizeof bytes || !take_hex(line, bytes, len))
        return false;
    *ret = sl_buf_upto(most);
    return sl_buf_put(ret, (struct sl_view){ bytes, len }, NULL) == SL_OK;
}

static bool take_number(struct sl_view *line, uint64_t most, uint64_t *ret)
{
    struct sl_view in = sl_view_until(line, ' ');

    *ret = in.len <= 10 ? sl_view_number(in) : UINT64_MAX;
    return *ret <= most;
}

static bool to_text(struct sl_view in, char *to, size_t room)
{
    if (in.len == 0 || in.len >= room || memchr(in.at, '\0', in.len) != NULL)
        return false;
    memcpy(to, in.at, in.len);
    to[in.len] = '\0';
    return true;
}

static bool take_secret(struct sl_view *line, struct sl_secret **ret)
{
    SL_AUTO_FREE(secret) *s = NULL;

    if (*ret != NULL || sl_secret_blank(32, &s, NULL) != SL_OK ||
        !take_hex(line, sl_secret_fill(s), 32))
        return false;
    *ret = SL_TAKE(s);
    return true;
}

static bool take_identity(struct sl_view *line, struct sl_age_identity **ret)
{
    if (line->len == 0)
        return true;
    return *ret == NULL && sl_age_identity_read(sl_view_until(line, ' '), ret, NULL) == SL_OK;
}

static bool take_alias(struct sl_view *line, char ret[SL_ALIAS_MAX + 1])
{
    struct sl_view in = sl_view_until(line, ' ');

    return to_text(in, ret, SL_ALIAS_MAX + 1) && sl_alias_check(in, "", NULL) == SL_OK;
}

static bool read_locker(struct sl_view *line, struct sl_vault *v)
{
    uint64_t epoch = 0;

    if (v->locker_count == SL_LOCKERS_MAX)
        return false;
    struct sl_locker_info *l = &v->lockers[v->locker_count];
    bool good = take_hex(line, l->id.bytes, sizeof l->id.bytes) &&
                take_number(line, UINT32_MAX, &epoch) && take_alias(line, l->alias) &&
                sl_age_recipient_read(sl_view_until(line, ' '), &l->recipient, NULL) == SL_OK &&
                take_identity(line, &v->locker_identities[v->locker_count]);
    l->epoch = (uint32_t)epoch;
    v->locker_count++;
    return good;
}

static bool read_sealed(struct sl_view *line, struct sl_vault *v)
{
    return v->locker_count > 0 &&
           take_some_hex(line, &v->sealed[v->locker_count - 1], SL_CARRIED_MAX);
}

static bool read_quorum(struct sl_view *line, uint8_t ret[SL_QUORUM_BLOCK_MAX], size_t *bytes)
{
    *bytes = line->len / 2;
    return *bytes > 0 && *bytes <= SL_QUORUM_BLOCK_MAX && take_hex(line, ret, *bytes);
}

static bool read_trustee(struct sl_view *line, struct sl_trustee_info *at, size_t *count)
{
    if (*count == SL_TRUSTEES_MAX)
        return false;
    struct sl_trustee_info *i = &at[(*count)++];
    return take_alias(line, i->alias) &&
           sl_age_recipient_read(sl_view_until(line, ' '), &i->recipient, NULL) == SL_OK;
}

static bool read_keeper(struct sl_view *line, struct sl_vault *v)
{
    uint64_t shard = 0;

    if (v->keeper_count == SL_KEEPERS_MAX)
        return false;
    struct sl_keeper_info *k = &v->keepers[v->keeper_count++];
    bool good = take_hex(line, k->id.bytes, sizeof k->id.bytes) &&
                take_number(line, SL_SHARDS_MAX - 1, &shard) && take_alias(line, k->alias) &&
                to_text(*line, k->url, sizeof k->url);
    k->shard = (uint8_t)shard;
    line->len = 0;
    return good;
}

static bool read_labels(struct sl_view *line, struct sl_vault *v)
{
    if (v->keeper_count == 0)
        return false;
    struct sl_keeper_info *k = &v->keepers[v->keeper_count - 1];
    bool good = k->labels[0] == '\0' && to_text(*line, k->labels, sizeof k->labels);
    line->len = 0;
    return good;
}

static bool read_access(struct sl_view *line, struct sl_vault *v)
{
    SL_AUTO_FREE(secret) *words = NULL;
    size_t len = line->len / 2;

    if (v->keeper_count == 0 || v->access[v->keeper_count - 1] != NULL || len == 0 ||
        len > SL_ACCESS_MAX || sl_secret_blank(len, &words, NULL) != SL_OK ||
        !take_hex(line, sl_secret_fill(words), len) ||
        sl_access_check(sl_secret_expose(words), NULL) != SL_OK)
        return false;
    v->access[v->keeper_count - 1] = SL_TAKE(words);
    return true;
}

static bool read_bundle(struct sl_view *line, struct sl_buf *ret)
{
    const size_t len = line->len / 2;
    struct sl_bundle_piece piece;

    if (len == 0 || len > SL_BUNDLE_BYTES_MAX)
        return false;
    *ret = (struct sl_buf){ .at = malloc(len), .len = len, .cap = len, .limit = len };
    if (ret->at == NULL || !take_hex(line, ret->at, len))
        return false;
    for (struct sl_view rest = sl_buf_view(ret); rest.len > 0;)
        if (!sl_bundle_next(&rest, &piece))
            return false;
    return true;
}

/* The lines that stand there once, in any order; "end" is the last of the file. */
enum { ALIAS, PRODUCTION, MAKER, ROLE, NEED, SIGN, STATE, CARE, END, ONCE };
/* ... and those that need not, but not twice either. */
enum { PERSON = ONCE, QUORUM, TEST, PROXY, HEIRS, VOICE, BUNDLE, AT_MOST_ONCE };
static const char *const ONCE_WORDS[AT_MOST_ONCE] = {
    "alias", "production", "maker",  "role", "need",  "sign",  "state", "care",
    "end",   "person",     "quorum", "test", "proxy", "heirs", "voice", "bundle",
};

static bool read_once(unsigned which, struct sl_view *line, struct sl_vault *v)
{
    uint64_t n = 0;

    switch (which) {
    case ALIAS: return take_alias(line, v->alias);
    case PRODUCTION: return take_hex(line, v->production, sizeof v->production);
    case MAKER: return take_hex(line, v->maker, sizeof v->maker);
    case ROLE: return take_number(line, SL_ROLE_LAST, &n) && (v->role = (enum sl_role)n) != 0;
    case NEED: return take_number(line, SL_NEED_MAX, &n) && (v->need = (uint8_t)n) != 0;
    case SIGN: return take_secret(line, &v->sign.bytes);
    case STATE: return take_secret(line, &v->state.bytes);
    case VOICE: return take_secret(line, &v->voice.bytes);
    case CARE:
        return sl_age_recipient_read(sl_view_until(line, ' '), &v->care, NULL) == SL_OK &&
               take_identity(line, &v->care_identity);
    case PERSON: return line->len > 0 && take_identity(line, &v->person);
    case QUORUM: return read_quorum(line, v->quorum, &v->quorum_bytes);
    case HEIRS: return read_quorum(line, v->heirs.quorum, &v->heirs.quorum_bytes);
    case BUNDLE: return read_bundle(line, &v->bundle);
    case PROXY:
        return to_text(sl_view_until(line, ' '), v->net.proxy, sizeof v->net.proxy) &&
               sl_net_proxy_check(v->net.proxy, NULL) == SL_OK;
    case TEST:
        return take_some_hex(line, &v->test_locker, SL_CARRIED_MAX) &&
               take_some_hex(line, &v->test_request, SL_CARRIED_MAX);
    default: return true;
    }
}

/* *seen: bit i is set once ONCE_WORDS[i] was there. */
static bool read_line(struct sl_view line, struct sl_vault *v, unsigned *seen)
{
    bool blank_end = line.len > 0 && line.at[line.len - 1] == ' ';
    struct sl_view word = sl_view_until(&line, ' ');

    if ((*seen >> END & 1) != 0)
        return false;
    if (sl_view_is(word, "keeper"))
        return read_keeper(&line, v);
    if (sl_view_is(word, "labels"))
        return read_labels(&line, v);
    if (sl_view_is(word, "access"))
        return read_access(&line, v) && line.len == 0;
    if (blank_end) /* a place may end with one, a word does not */
        return false;
    if (sl_view_is(word, "locker"))
        return read_locker(&line, v) && line.len == 0;
    if (sl_view_is(word, "sealed"))
        return read_sealed(&line, v) && line.len == 0;
    if (sl_view_is(word, "trustee"))
        return read_trustee(&line, v->trustees, &v->trustee_count) && line.len == 0;
    if (sl_view_is(word, "heir"))
        return read_trustee(&line, v->heirs.trustees, &v->heirs.count) && line.len == 0;
    for (unsigned i = 0; i < AT_MOST_ONCE; i++) {
        if (!sl_view_is(word, ONCE_WORDS[i]))
            continue;
        bool again = (*seen >> i & 1) != 0;
        *seen |= 1u << i;
        return !again && read_once(i, &line, v) && line.len == 0;
    }
    return false;
}

/* No two keepers are one folder, hold one shard or share a name, and no two lockers are one. */
static bool all_differ(const struct sl_vault *v)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        for (size_t k = 0; k < i; k++)
            if (v->keepers[i].shard == v->keepers[k].shard ||
                strcmp(v->keepers[i].alias, v->keepers[k].alias) == 0 ||
                sl_id_same(&v->keepers[i].id, &v->keepers[k].id))
                return false;
    for (size_t i = 0; i < v->locker_count; i++)
        for (size_t k = 0; k < i; k++)
            if (v->lockers[i].epoch == v->lockers[k].epoch &&
                sl_id_same(&v->lockers[i].id, &v->lockers[k].id))
                return false;
    return true;
}

/* Block, trustees, sealed lockers and test belong together, or none of them is there. */
static bool quorum_whole(const struct sl_vault *v, unsigned seen)
{
    bool there = v->quorum_bytes > 0;
    size_t sealed = 0;

    for (size_t i = 0; i < v->locker_count; i++)
        sealed += v->sealed[i].len > 0 ? 1 : 0;
    if (!there)
        return v->trustee_count == 0 && sealed == 0 && (seen >> TEST & 1) == 0;
    return v->quorum_bytes > 20 && v->quorum[15] == v->trustee_count && v->trustee_count > 0 &&
           sealed == v->locker_count && (seen >> TEST & 1) != 0;
}

/* Later trustees stand in a file of the second version, and nowhere else. */
static bool heirs_whole(const struct sl_vault *v, bool second)
{
    const struct sl_vault_heirs *h = &v->heirs;

    if (!second)
        return h->quorum_bytes == 0 && h->count == 0 && v->voice.bytes == NULL;
    return v->quorum_bytes > 0 && h->quorum_bytes > 20 && h->count > 0 && h->quorum[15] == h->count;
}

sl_rc sl_vault_read(struct sl_view text, struct sl_vault **ret, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *v = NULL;
    struct sl_view first = sl_view_until(&text, '\n');
    unsigned number = 1, seen = 0;

    bool second = sl_view_is(first, FIRST_OF_HEIRED);
    const bool third = sl_view_is(first, FIRST_OF_BUNDLE);
    if (!second && !third && !sl_view_is(first, FIRST_LINE))
        return sl_fail(err, SL_E_BROKEN,
                       _("this key folder is damaged, or from a newer Safelight: it is not in "
                         "format version 1, 2 or 3"));
    SL_TRY(sl_vault_new(&v, err));
    while (text.len > 0) {
        number++;
        if (!read_line(sl_view_until(&text, '\n'), v, &seen))
            return sl_fail(err, SL_E_BROKEN,
                           _("line %u of the production's file in the key folder is damaged or not "
                             "recognised"),
                           number);
    }
    if ((seen & ((1u << ONCE) - 1)) != (1u << ONCE) - 1 || v->keeper_count <= v->need ||
        v->locker_count == 0 || !quorum_whole(v, seen) || !heirs_whole(v, second) ||
        third != (v->bundle.len > 0)) /* VAULT-10 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the production's file in the key folder is incomplete"));
    if (!all_differ(v))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the production's file in the key folder lists a keeper or a locker twice"));
    *ret = SL_TAKE(v);
    return SL_OK;
}
