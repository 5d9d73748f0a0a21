/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and parses the text of a vault file, which holds a production's settings, keys and
 * keepers. It has one fact per line, with fields separated by single spaces; a keeper's location is
 * last because it may contain spaces. Identities use age's own format, so that `age -d` and `grep`
 * can extract them without Safelight (docs/reference/recover.md).
 */
#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "format/bundle.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/home.h"

/* A vault has the lowest version that allows its content. */
#define HEADER_V1            "safelight-home 1"
#define HEADER_V2_SUCCESSORS "safelight-home 2"
#define HEADER_V3_BUNDLE     "safelight-home 3"
#define NEWEST_VERSION       3u

sl_rc sl_vault_new(struct sl_vault **ret, struct sl_err *err)
{
    *ret = calloc(1, sizeof **ret);
    return sl_check_alloc(*ret, err);
}

void sl_vault_free(struct sl_vault *v)
{
    if (v == NULL)
        return;
    sl_secret_free(v->sign_key.bytes);
    sl_secret_free(v->state_key.bytes);
    sl_secret_free(v->text_sign_key.bytes);
    sl_age_identity_free(v->journal_identity);
    sl_age_identity_free(v->person);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_secret_free(v->credentials[i]);
    for (size_t i = 0; i < SL_LOCKERS_MAX; i++) {
        sl_age_identity_free(v->locker_identities[i]);
        sl_buf_clear(&v->encrypted_keys[i]);
    }
    free(v->remembered_lockers);
    sl_buf_clear(&v->test_locker);
    sl_buf_clear(&v->test_request);
    sl_buf_clear(&v->bundle);
    /* The address of the network proxy may contain a password. */
    sl_wipe(v->net.proxy, sizeof v->net.proxy);
    free(v);
}

void sl_vault_wipe_reading_keys(struct sl_vault *v, int kept_locker)
{
    v->keys_wiped = true;
    sl_age_identity_free(SL_TAKE(v->person));
    sl_secret_free(SL_TAKE(v->text_sign_key.bytes));
    for (int i = 0; i < (int)v->locker_count; i++) {
        if (i == kept_locker || v->locker_identities[i] == NULL)
            continue;
        sl_age_identity_free(SL_TAKE(v->locker_identities[i]));
        v->locker_key_wiped[i] = true;
    }
    sl_wipe_stack_deep();
}

bool sl_vault_owns_locker_key(const struct sl_vault *v, int locker)
{
    return v->locker_identities[locker] != NULL || v->locker_key_wiped[locker];
}

int sl_vault_find_locker(const struct sl_vault *v, const char *alias)
{
    /* The search runs backwards, because a locker's newest epoch is last. */
    for (size_t i = v->locker_count; i > 0; i--)
        if (strcmp(v->lockers[i - 1].alias, alias) == 0)
            return (int)i - 1;
    return -1;
}

int sl_vault_find_locker_by_id(const struct sl_vault *v, const struct sl_id *id, uint32_t epoch)
{
    for (size_t i = 0; i < v->locker_count; i++)
        if (sl_id_equal(&v->lockers[i].id, id) && v->lockers[i].epoch == epoch)
            return (int)i;
    return -1;
}

const struct sl_trustee_info *sl_vault_current_trustees(const struct sl_vault *v, size_t *count)
{
    bool has_successors = v->successors.quorum_bytes > 0;

    *count = has_successors ? v->successors.count : v->trustee_count;
    return has_successors ? v->successors.trustees : v->trustees;
}

bool sl_vault_is_admin_without_trustees(const struct sl_vault *v)
{
    return v->quorum_bytes == 0 && v->role == SL_ROLE_ADMIN;
}

size_t sl_vault_list_identities(const struct sl_vault *v,
                                struct sl_age_identity *ret[SL_VAULT_IDENTITIES_MAX])
{
    size_t count = 0;

    for (size_t i = 0; i < v->locker_count; i++)
        if (v->locker_identities[i] != NULL)
            ret[count++] = v->locker_identities[i];
    if (v->person != NULL)
        ret[count++] = v->person;
    return count;
}

/* ---- writing the text of a vault file ---- */

/* This function and the following ones write `prefix` before the value. */
static void write_text(struct sl_writer *writer, const char *prefix, const char *text)
{
    sl_writer_bytes(writer, prefix, strlen(prefix));
    sl_writer_bytes(writer, text, strlen(text));
}

static void write_hex(struct sl_writer *writer, const char *prefix, struct sl_view in)
{
    write_text(writer, prefix, "");
    for (size_t i = 0; i < in.len; i++) {
        char digits[2];

        sl_hex_encode((struct sl_view){ in.at + i, 1 }, digits);
        sl_writer_bytes(writer, digits, sizeof digits);
        sl_wipe(digits, sizeof digits);
    }
}

static void write_number(struct sl_writer *writer, const char *prefix, uint64_t n)
{
    char digits[24];

    (void)snprintf(digits, sizeof digits, "%ju", (uintmax_t)n);
    write_text(writer, prefix, digits);
}

static sl_rc write_identity(struct sl_writer *writer, const char *prefix,
                            const struct sl_age_identity *identity, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(sl_age_identity_to_text(identity, &text, err));
    write_text(writer, prefix, "");
    sl_writer_bytes(writer, sl_secret_expose(text).at, SL_AGE_IDENTITY_TEXT - 1);
    return SL_OK;
}

static void write_recipient(struct sl_writer *writer, const char *prefix,
                            const struct sl_age_recipient *r)
{
    char text[SL_AGE_RECIPIENT_TEXT];

    sl_age_recipient_to_text(r, text);
    write_text(writer, prefix, text);
}

static void write_trustees(struct sl_writer *writer, const char *prefix,
                           const struct sl_trustee_info *trustees, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        write_text(writer, prefix, trustees[i].alias);
        write_recipient(writer, " ", &trustees[i].recipient);
    }
}

/* Writes only the lockers that were created at setup. Their private keys are included
 * only in a production without trustees. */
static sl_rc write_lockers(struct sl_writer *writer, const struct sl_vault *v, struct sl_err *err)
{
    for (size_t i = 0; i < v->locker_count; i++) {
        const struct sl_locker_info *l = &v->lockers[i];
        if (v->later[i].is_later)
            continue;
        write_hex(writer, "\nlocker ", (struct sl_view){ l->id.bytes, sizeof l->id.bytes });
        write_number(writer, " ", l->epoch);
        write_text(writer, " ", l->alias);
        write_recipient(writer, " ", &l->recipient);
        if (v->locker_identities[i] != NULL && sl_vault_is_admin_without_trustees(v))
            SL_TRY(write_identity(writer, " ", v->locker_identities[i], err));
        if (v->encrypted_keys[i].len > 0)
            write_hex(writer, "\nsealed ", sl_buf_view(&v->encrypted_keys[i]));
    }
    return SL_OK;
}

static const char *choose_version_header(const struct sl_vault *v)
{
    if (v->bundle.len > 0)
        return HEADER_V3_BUNDLE;
    return v->successors.quorum_bytes > 0 ? HEADER_V2_SUCCESSORS : HEADER_V1;
}

sl_rc sl_vault_encode(const struct sl_vault *v, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;

    assert(!v->keys_wiped); /* Saving such a vault would destroy the keys on the disk. */
    SL_TRY(sl_secret_new_zeroed(SL_VAULT_TEXT_MAX, &buffer, err));
    struct sl_buf text = sl_buf_fixed(sl_secret_fill(buffer), SL_VAULT_TEXT_MAX);
    struct sl_writer writer = sl_writer_to(&text, NULL);

    /* The first lines of the vault file describe the production, and this key folder's own keys. */
    write_text(&writer, choose_version_header(v), "\nalias ");
    write_text(&writer, v->alias, "");
    write_hex(&writer, "\nproduction ", (struct sl_view){ v->production, sizeof v->production });
    write_hex(&writer, "\nmaker ", (struct sl_view){ v->admin, sizeof v->admin });
    write_number(&writer, "\nrole ", v->role);
    write_number(&writer, "\nneed ", v->need);
    write_hex(&writer, "\nsign ", sl_secret_expose(v->sign_key.bytes));
    write_hex(&writer, "\nstate ", sl_secret_expose(v->state_key.bytes));
    if (v->net.proxy[0] != '\0')
        write_text(&writer, "\nproxy ", v->net.proxy);
    write_recipient(&writer, "\ncare ", &v->journal_recipient);
    if (v->journal_identity != NULL)
        SL_TRY(write_identity(&writer, " ", v->journal_identity, err));
    if (v->person != NULL)
        SL_TRY(write_identity(&writer, "\nperson ", v->person, err));

    /* The next lines of the vault file describe the trustees, and the test locker that their shares
     * must unlock. */
    if (v->quorum_bytes > 0) {
        write_hex(&writer, "\nquorum ", (struct sl_view){ v->quorum, v->quorum_bytes });
        write_hex(&writer, "\ntest ", sl_buf_view(&v->test_locker));
        write_hex(&writer, " ", sl_buf_view(&v->test_request));
        write_trustees(&writer, "\ntrustee ", v->trustees, v->trustee_count);
    }
    if (v->successors.quorum_bytes > 0) {
        write_hex(&writer, "\nheirs ",
                  (struct sl_view){ v->successors.quorum, v->successors.quorum_bytes });
        write_trustees(&writer, "\nheir ", v->successors.trustees, v->successors.count);
        if (v->text_sign_key.bytes != NULL)
            write_hex(&writer, "\nvoice ", sl_secret_expose(v->text_sign_key.bytes));
    }

    SL_TRY(write_lockers(&writer, v, err));
    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_keeper_info *k = &v->keepers[i];
        write_hex(&writer, "\nkeeper ", (struct sl_view){ k->id.bytes, sizeof k->id.bytes });
        write_number(&writer, " ", k->shard);
        write_text(&writer, " ", k->alias);
        write_text(&writer, " ", k->url);
        if (k->labels[0] != '\0')
            write_text(&writer, "\nlabels ", k->labels);
        if (v->credentials[i] != NULL)
            write_hex(&writer, "\naccess ", sl_secret_expose(v->credentials[i]));
    }
    if (v->bundle.len > 0)
        write_hex(&writer, "\nbundle ", sl_buf_view(&v->bundle));

    write_text(&writer, "\nend\n", "");
    if (sl_writer_finish(&writer) != SL_OK)
        return sl_fail(err, SL_E_USAGE,
                       _("this production's settings are too large to store in a key folder"));
    return sl_secret_copy(sl_buf_view(&text), ret, err);
}

/* ---- parsing and validating the text of a vault file ---- */

static bool parse_fixed_hex(struct sl_view *line, uint8_t *to, size_t len)
{
    return sl_hex_decode(sl_view_until(line, ' '), to, len);
}

/* Parses 1 to `max` bytes in hex into *ret, which must be empty. */
static bool parse_variable_hex(struct sl_view *line, struct sl_buf *ret, size_t max)
{
    struct sl_view rest = *line;
    size_t len = sl_view_until(&rest, ' ').len / 2;
    uint8_t bytes[SL_EMBEDDED_BYTES_MAX];

    if (ret->len > 0 || len == 0 || len > max || len > sizeof bytes ||
        !parse_fixed_hex(line, bytes, len))
        return false;
    *ret = sl_buf_upto(max);
    return sl_buf_put(ret, (struct sl_view){ bytes, len }, NULL) == SL_OK;
}

static bool parse_number(struct sl_view *line, uint64_t max, uint64_t *ret)
{
    struct sl_view in = sl_view_until(line, ' ');

    *ret = in.len <= 10 ? sl_view_number(in) : UINT64_MAX;
    return *ret <= max;
}

static bool copy_to_string(struct sl_view in, char *to, size_t capacity)
{
    if (in.len == 0 || in.len >= capacity || memchr(in.at, '\0', in.len) != NULL)
        return false;
    memcpy(to, in.at, in.len);
    to[in.len] = '\0';
    return true;
}

static bool parse_secret_key(struct sl_view *line, struct sl_secret **ret)
{
    SL_AUTO_FREE(secret) *s = NULL;

    if (*ret != NULL || sl_secret_new_zeroed(32, &s, NULL) != SL_OK ||
        !parse_fixed_hex(line, sl_secret_fill(s), 32))
        return false;
    *ret = SL_TAKE(s);
    return true;
}

static bool parse_optional_identity(struct sl_view *line, struct sl_age_identity **ret)
{
    if (line->len == 0)
        return true;
    return *ret == NULL && sl_age_identity_parse(sl_view_until(line, ' '), ret, NULL) == SL_OK;
}

static bool parse_alias(struct sl_view *line, char ret[SL_ALIAS_MAX + 1])
{
    struct sl_view in = sl_view_until(line, ' ');

    return copy_to_string(in, ret, SL_ALIAS_MAX + 1) && sl_alias_check(in, "", NULL) == SL_OK;
}

static bool parse_locker_line(struct sl_view *line, struct sl_vault *v)
{
    uint64_t epoch = 0;

    if (v->locker_count == SL_LOCKERS_MAX)
        return false;
    struct sl_locker_info *l = &v->lockers[v->locker_count];
    bool valid = parse_fixed_hex(line, l->id.bytes, sizeof l->id.bytes) &&
                 parse_number(line, UINT32_MAX, &epoch) && parse_alias(line, l->alias) &&
                 sl_age_recipient_parse(sl_view_until(line, ' '), &l->recipient, NULL) == SL_OK &&
                 parse_optional_identity(line, &v->locker_identities[v->locker_count]);
    l->epoch = (uint32_t)epoch;
    v->locker_count++;
    return valid;
}

static bool parse_encrypted_key_line(struct sl_view *line, struct sl_vault *v)
{
    return v->locker_count > 0 &&
           parse_variable_hex(line, &v->encrypted_keys[v->locker_count - 1], SL_EMBEDDED_BYTES_MAX);
}

static bool parse_quorum_line(struct sl_view *line, uint8_t ret[SL_QUORUM_BLOCK_MAX], size_t *bytes)
{
    *bytes = line->len / 2;
    return *bytes > 0 && *bytes <= SL_QUORUM_BLOCK_MAX && parse_fixed_hex(line, ret, *bytes);
}

static bool parse_trustee_line(struct sl_view *line, struct sl_trustee_info *trustees,
                               size_t *count)
{
    if (*count == SL_TRUSTEES_MAX)
        return false;
    struct sl_trustee_info *trustee = &trustees[(*count)++];
    return parse_alias(line, trustee->alias) &&
           sl_age_recipient_parse(sl_view_until(line, ' '), &trustee->recipient, NULL) == SL_OK;
}

static bool parse_keeper_line(struct sl_view *line, struct sl_vault *v)
{
    uint64_t shard = 0;

    if (v->keeper_count == SL_KEEPERS_MAX)
        return false;
    struct sl_keeper_info *k = &v->keepers[v->keeper_count++];
    bool valid = parse_fixed_hex(line, k->id.bytes, sizeof k->id.bytes) &&
                 parse_number(line, SL_SHARDS_MAX - 1, &shard) && parse_alias(line, k->alias) &&
                 copy_to_string(*line, k->url, sizeof k->url);
    k->shard = (uint8_t)shard;
    line->len = 0;
    return valid;
}

static bool parse_keeper_labels_line(struct sl_view *line, struct sl_vault *v)
{
    if (v->keeper_count == 0)
        return false;
    struct sl_keeper_info *k = &v->keepers[v->keeper_count - 1];
    bool valid = k->labels[0] == '\0' && copy_to_string(*line, k->labels, sizeof k->labels);
    line->len = 0;
    return valid;
}

static bool parse_credentials_line(struct sl_view *line, struct sl_vault *v)
{
    SL_AUTO_FREE(secret) *credentials = NULL;
    size_t len = line->len / 2;

    if (v->keeper_count == 0 || v->credentials[v->keeper_count - 1] != NULL || len == 0 ||
        len > SL_CREDENTIALS_BYTES_MAX || sl_secret_new_zeroed(len, &credentials, NULL) != SL_OK ||
        !parse_fixed_hex(line, sl_secret_fill(credentials), len) ||
        sl_credentials_validate(sl_secret_expose(credentials), NULL) != SL_OK)
        return false;
    v->credentials[v->keeper_count - 1] = SL_TAKE(credentials);
    return true;
}

static bool parse_bundle_line(struct sl_view *line, struct sl_buf *ret)
{
    const size_t len = line->len / 2;
    struct sl_bundle_piece piece;

    if (len == 0 || len > SL_BUNDLE_BYTES_MAX)
        return false;
    *ret = (struct sl_buf){ .at = malloc(len), .len = len, .cap = len, .limit = len };
    if (ret->at == NULL || !parse_fixed_hex(line, ret->at, len))
        return false;
    for (struct sl_view rest = sl_buf_view(ret); rest.len > 0;)
        if (!sl_bundle_next_piece(&rest, &piece))
            return false;
    return true;
}

/* These lines of a vault file must each appear exactly once. Their order is free, except that "end"
 * is the last line. */
enum {
    ALIAS,
    PRODUCTION,
    ADMIN,
    ROLE,
    NEED,
    SIGN_KEY,
    STATE_KEY,
    JOURNAL_KEY,
    END,
    REQUIRED_COUNT
};
/* These lines of a vault file are optional, and may appear at most once. */
enum {
    PERSON = REQUIRED_COUNT,
    QUORUM,
    TEST,
    PROXY,
    SUCCESSORS,
    TEXT_SIGN_KEY,
    BUNDLE,
    UNIQUE_COUNT
};
static const char *const UNIQUE_KEYWORDS[UNIQUE_COUNT] = {
    "alias", "production", "maker",  "role", "need",  "sign",  "state", "care",
    "end",   "person",     "quorum", "test", "proxy", "heirs", "voice", "bundle",
};

static bool parse_once_only_vault_line(unsigned keyword, struct sl_view *line, struct sl_vault *v)
{
    uint64_t n = 0;

    switch (keyword) {
    case ALIAS: return parse_alias(line, v->alias);
    case PRODUCTION: return parse_fixed_hex(line, v->production, sizeof v->production);
    case ADMIN: return parse_fixed_hex(line, v->admin, sizeof v->admin);
    case ROLE: return parse_number(line, SL_ROLE_LAST, &n) && (v->role = (enum sl_role)n) != 0;
    case NEED: return parse_number(line, SL_NEED_MAX, &n) && (v->need = (uint8_t)n) != 0;
    case SIGN_KEY: return parse_secret_key(line, &v->sign_key.bytes);
    case STATE_KEY: return parse_secret_key(line, &v->state_key.bytes);
    case TEXT_SIGN_KEY: return parse_secret_key(line, &v->text_sign_key.bytes);
    case JOURNAL_KEY:
        return sl_age_recipient_parse(sl_view_until(line, ' '), &v->journal_recipient, NULL) ==
                   SL_OK &&
               parse_optional_identity(line, &v->journal_identity);
    case PERSON: return line->len > 0 && parse_optional_identity(line, &v->person);
    case QUORUM: return parse_quorum_line(line, v->quorum, &v->quorum_bytes);
    case SUCCESSORS:
        return parse_quorum_line(line, v->successors.quorum, &v->successors.quorum_bytes);
    case BUNDLE: return parse_bundle_line(line, &v->bundle);
    case PROXY:
        return copy_to_string(sl_view_until(line, ' '), v->net.proxy, sizeof v->net.proxy) &&
               sl_net_check_proxy_url(v->net.proxy, NULL) == SL_OK;
    case TEST:
        return parse_variable_hex(line, &v->test_locker, SL_EMBEDDED_BYTES_MAX) &&
               parse_variable_hex(line, &v->test_request, SL_EMBEDDED_BYTES_MAX);
    default: return true;
    }
}

/* Bit i of *seen is set once the line UNIQUE_KEYWORDS[i] has been read. */
static bool parse_vault_line(struct sl_view line, struct sl_vault *v, unsigned *seen)
{
    bool ends_with_space = line.len > 0 && line.at[line.len - 1] == ' ';
    struct sl_view keyword = sl_view_until(&line, ' ');

    if ((*seen >> END & 1) != 0)
        return false;
    if (sl_view_is(keyword, "keeper"))
        return parse_keeper_line(&line, v);
    if (sl_view_is(keyword, "labels"))
        return parse_keeper_labels_line(&line, v);
    if (sl_view_is(keyword, "access"))
        return parse_credentials_line(&line, v) && line.len == 0;
    /* A keeper's address or labels may end with a space, but the lines below may not. */
    if (ends_with_space)
        return false;
    if (sl_view_is(keyword, "locker"))
        return parse_locker_line(&line, v) && line.len == 0;
    if (sl_view_is(keyword, "sealed"))
        return parse_encrypted_key_line(&line, v) && line.len == 0;
    if (sl_view_is(keyword, "trustee"))
        return parse_trustee_line(&line, v->trustees, &v->trustee_count) && line.len == 0;
    if (sl_view_is(keyword, "heir"))
        return parse_trustee_line(&line, v->successors.trustees, &v->successors.count) &&
               line.len == 0;
    for (unsigned i = 0; i < UNIQUE_COUNT; i++) {
        if (!sl_view_is(keyword, UNIQUE_KEYWORDS[i]))
            continue;
        bool is_duplicate = (*seen >> i & 1) != 0;
        *seen |= 1u << i;
        return !is_duplicate && parse_once_only_vault_line(i, &line, v) && line.len == 0;
    }
    return false;
}

/* No two keepers may have the same id, shard number or alias, and no two lockers the same id and
 * epoch. */
static bool has_no_duplicates(const struct sl_vault *v)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        for (size_t k = 0; k < i; k++)
            if (v->keepers[i].shard == v->keepers[k].shard ||
                strcmp(v->keepers[i].alias, v->keepers[k].alias) == 0 ||
                sl_id_equal(&v->keepers[i].id, &v->keepers[k].id))
                return false;
    for (size_t i = 0; i < v->locker_count; i++)
        for (size_t k = 0; k < i; k++)
            if (v->lockers[i].epoch == v->lockers[k].epoch &&
                sl_id_equal(&v->lockers[i].id, &v->lockers[k].id))
                return false;
    return true;
}

/* The quorum's public block, the trustees, the encrypted locker keys and the test locker must be
 * all present or all absent. */
static bool has_consistent_quorum_fields(const struct sl_vault *v, unsigned seen)
{
    bool has_quorum = v->quorum_bytes > 0;
    size_t encrypted_key_count = 0;

    for (size_t i = 0; i < v->locker_count; i++)
        encrypted_key_count += v->encrypted_keys[i].len > 0 ? 1 : 0;
    if (!has_quorum)
        return v->trustee_count == 0 && encrypted_key_count == 0 && (seen >> TEST & 1) == 0;
    return v->quorum_bytes > 20 && v->quorum[15] == v->trustee_count && v->trustee_count > 0 &&
           encrypted_key_count == v->locker_count && (seen >> TEST & 1) != 0;
}

/* Successor trustees must appear in a file of version 2, and in no other. */
static bool successors_match_vault_version(const struct sl_vault *v, bool is_version_2)
{
    const struct sl_vault_successors *successors = &v->successors;

    if (!is_version_2)
        return successors->quorum_bytes == 0 && successors->count == 0 &&
               v->text_sign_key.bytes == NULL;
    return v->quorum_bytes > 0 && successors->quorum_bytes > 20 && successors->count > 0 &&
           successors->quorum[15] == successors->count;
}

static sl_rc fail_unknown_header(struct sl_view header, struct sl_err *err)
{
    const bool is_vault = sl_view_is(sl_view_until(&header, ' '), "safelight-home");
    const uint64_t version = sl_view_number(header);

    if (is_vault && version > NEWEST_VERSION && version <= UINT32_MAX)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("newer-version"),
                          _("%s is from a newer Safelight (format version %u)\n"
                            "  update Safelight, and try again"),
                          _("this kit or key folder"), (unsigned)version);
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("key-damaged"),
                      _("this kit or key folder is damaged: its first line is not recognised"));
}

sl_rc sl_vault_parse(struct sl_view text, struct sl_vault **ret, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *v = NULL;
    struct sl_view header = sl_view_until(&text, '\n');
    unsigned line_number = 1, seen = 0;

    bool is_version_2 = sl_view_is(header, HEADER_V2_SUCCESSORS);
    const bool is_version_3 = sl_view_is(header, HEADER_V3_BUNDLE);
    if (!is_version_2 && !is_version_3 && !sl_view_is(header, HEADER_V1))
        return fail_unknown_header(header, err);
    SL_TRY(sl_vault_new(&v, err));
    while (text.len > 0) {
        line_number++;
        errno = 0;
        if (parse_vault_line(sl_view_until(&text, '\n'), v, &seen))
            continue;
        if (errno == ENOMEM)
            return sl_fail_memory(err);
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("key-damaged"),
                          _("line %u of the production's file in the key folder is damaged or not "
                            "recognised"),
                          line_number);
    }
    /* A file has a bundle if, and only if, its version is 3 (VAULT-10). */
    if ((seen & ((1u << REQUIRED_COUNT) - 1)) != (1u << REQUIRED_COUNT) - 1 ||
        v->keeper_count <= v->need || v->locker_count == 0 ||
        !has_consistent_quorum_fields(v, seen) ||
        !successors_match_vault_version(v, is_version_2) || is_version_3 != (v->bundle.len > 0))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("key-damaged"),
                          _("the production's file in the key folder is incomplete"));
    if (!has_no_duplicates(v))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("key-damaged"),
            _("the production's file in the key folder lists a keeper or a locker twice"));
    *ret = SL_TAKE(v);
    return SL_OK;
}
