/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A network process that was taken over gets no proof accepted, forges no output, and cannot make
 * the main process wait for ever.
 */
#include "check.h"
#include "crypto/md5.h"
#include "keeper/failure_domains.h"
#include "keeper/remote_requests.h"
#include "keeper/scripted_transport.h"

#define DAV    "davs://keeper.test/film"
#define S3     "s3://keeper.test/film"
#define SFTP   "sftp://user@keeper.test/film"
#define SECOND UINT64_C(1000000000)

static const struct sl_object NAME = { .kind = SL_OBJECT_ENTRY };
static uint8_t content[SL_STORED_ENTRY_BYTES];
static const struct sl_view CONTENT = { content, sizeof content };
static struct sl_secret *credentials;
static struct sl_net_settings rules;
static struct sl_err err;

static struct sl_keeper_config keeper_at(const char *url, const char *labels)
{
    static const struct sl_id folder;

    return (struct sl_keeper_config){ &script.os, &rules,      url,
                                      labels,     credentials, .folder = &folder };
}

static struct sl_keeper *open_with(const char *url, const char *labels,
                                   struct sl_remote_reply opened)
{
    const struct sl_keeper_config at = keeper_at(url, labels);
    struct sl_keeper *k = NULL;

    script_reply(opened);
    if (sl_keeper_open(&at, &k, &err) != SL_OK)
        abort();
    script.received.len = 0;
    script.repeats_from = script.replies.len;
    return k;
}

static struct sl_keeper *open_keeper(const char *url)
{
    rules = (struct sl_net_settings){ .tries = 1, .stall_ms = 1000 };
    script_begin();
    return open_with(url, "", (struct sl_remote_reply){ .has_responded = true });
}

static sl_rc prove(struct sl_keeper *k, enum sl_proof expected)
{
    static _Alignas(SL_PAGE_BYTES) uint8_t scratch[SL_PAGE_BYTES];
    enum sl_proof proof = SL_PROOF_REMOTE;
    sl_rc rc = sl_keeper_verify(
        k, &NAME, &CONTENT, 1, (struct sl_aligned_memory){ scratch, sizeof scratch }, &proof, &err);

    CHECK_EQ(proof, expected);
    return rc;
}

static sl_rc get(struct sl_keeper *k)
{
    uint8_t part[8];

    return sl_keeper_get(k, &NAME, 0, sizeof part, part, &err);
}

static void script_content(uint32_t bytes)
{
    script_reply((struct sl_remote_reply){ .payload_bytes = bytes });
    script_bytes(content, bytes);
}

/* ---- proofs ---- */

static void proof__by_reading_needs_every_byte(void)
{
    SL_AUTO_FREE(keeper) *k = open_keeper(DAV);

    script_content(sizeof content);
    CHECK_EQ(prove(k, SL_PROOF_REMOTE), SL_OK);
    CHECK_EQ(script.received.len, sizeof(struct sl_remote_call_header));
    for (size_t from_end = 1; from_end <= sizeof content; from_end *= 16) {
        script_content(sizeof content);
        script.replies.at[script.replies.len - from_end] ^= 1;
        CHECK_EQ(prove(k, SL_PROOF_NONE), SL_E_BROKEN);
    }
    script_reply((struct sl_remote_reply){
        .flag = true, .evidence = { .forbidden = true, .has_digest = true, .independent = true } });
    CHECK_EQ(prove(k, SL_PROOF_NONE), SL_OK);
    script_content(sizeof content - 1);
    CHECK_EQ(prove(k, SL_PROOF_NONE), SL_E_RETRY);
}

static void proof__by_mac_cannot_be_replayed(void)
{
    SL_AUTO_FREE(keeper) *k = open_keeper(SCRIPT_KEEP);
    const struct sl_keep_target target = { .kind = SL_KEEP_OBJECT, .object = NAME };
    struct sl_remote_reply reply = { .evidence = { .has_digest = true, .independent = true } };
    struct sl_remote_call_header call;

    script_reply(reply);
    CHECK_EQ(prove(k, SL_PROOF_NONE), SL_E_BROKEN);
    CHECK_EQ(script.received.len, sizeof call);
    memcpy(&call, script.received.at, sizeof call);
    sl_keep_compute_proof(call.nonce, &target, &CONTENT, 1, reply.evidence.digest);
    script_reply(reply);
    CHECK_EQ(prove(k, SL_PROOF_NONE), SL_E_BROKEN);
}

static void proof__is_not_sent_the_object_where_a_token_may_audit(void)
{
    SL_AUTO_FREE(keeper) *k = open_keeper(SCRIPT_KEEP);

    script_reply((struct sl_remote_reply){ .evidence.forbidden = true });
    CHECK_EQ(prove(k, SL_PROOF_NONE), SL_E_REFUSED);
    CHECK_EQ(script.received.len, sizeof(struct sl_remote_call_header));
}

static void proof__by_etag_needs_the_md5(void)
{
    SL_AUTO_FREE(keeper) *k = open_keeper(S3);
    const struct sl_remote_reply forbidden = { .evidence.forbidden = true };
    const struct sl_remote_reply wrong = { .evidence = { .has_digest = true,
                                                         .independent = true } };
    struct sl_remote_reply right = wrong;

    CHECK(sl_md5_of_pieces(&CONTENT, 1, right.evidence.digest));
    script_reply(wrong);
    script_reply(forbidden);
    CHECK_EQ(prove(k, SL_PROOF_NONE), SL_OK);
    script_reply(right);
    CHECK_EQ(prove(k, SL_PROOF_REMOTE), SL_OK);
    script_reply(wrong);
    script_reply(forbidden);
    CHECK_EQ(prove(k, SL_PROOF_NONE), SL_E_BROKEN);
    CHECK(memmem(script.received.at, script.received.len, right.evidence.digest, 8) == NULL);
}

/* ---- broken replies ---- */

static void reply__with_a_wrong_length_or_code_is_no_lie_of_the_keeper(void)
{
    static const struct sl_remote_reply replies[] = {
        { .payload_bytes = 0 },
        { .payload_bytes = 7 },
        { .payload_bytes = 9 },
        { .payload_bytes = UINT32_MAX },
        { .rc = SL_E_BROKEN, .payload_bytes = 8 },
        { .rc = SL_E_CANCELLED },
        { .rc = SL_E_UNSAFE },
        { .payload_bytes = 8, .key = "0123456789+net:x" },
        { .type = SL_REPLY_BANDWIDTH, .requested_bytes = 1 },
        { .type = SL_REPLY_NAMES, .names = { content, SL_LIST_ITEM_BYTES } },
    };

    for (size_t i = 0; i < sizeof replies / sizeof *replies; i++) {
        SL_AUTO_FREE(keeper) *k = open_keeper(DAV);
        script_reply(replies[i]);
        script_content(8);
        CHECK_EQ(get(k), SL_E_RETRY);
        CHECK(strstr(err.text, "invalid reply") != NULL);
        CHECK_EQ(script.running, 0);
    }
}

static void death__at_any_byte_is_temporary(void)
{
    for (size_t len = 0, all = 1; len <= all; len++) {
        const struct sl_keeper_config at = keeper_at(DAV, "");
        SL_AUTO_FREE(keeper) *k = NULL;
        script_begin();
        script_reply((struct sl_remote_reply){ .has_responded = true });
        script_reply((struct sl_remote_reply){ .type = SL_REPLY_PROGRESS });
        script_content(8);
        all = script.replies.len;
        script.replies.len = len;
        sl_rc rc = sl_keeper_open(&at, &k, &err);
        CHECK_EQ(rc == SL_OK ? get(k) : rc, len < all ? SL_E_RETRY : SL_OK);
        CHECK_EQ(script.running, len == all);
    }
}

static void next_call__starts_another_process(void)
{
    SL_AUTO_FREE(keeper) *k = open_keeper(DAV);

    CHECK_EQ(get(k), SL_E_RETRY);
    script_hello();
    script_reply((struct sl_remote_reply){ .rc = SL_E_MISSING }); /* the folder, not the object */
    CHECK_EQ(get(k), SL_E_RETRY);
    script_reply((struct sl_remote_reply){ .has_responded = true });
    script_content(8);
    CHECK_EQ(get(k), SL_OK);
    CHECK_EQ(script.started, 2);
}

static void credentials__go_only_to_a_confined_process_of_this_build(void)
{
    static const size_t changed[] = { 0, offsetof(struct sl_hello, confined) };
    const struct sl_keeper_config at = keeper_at(DAV, "");
    struct sl_keeper *k = NULL;

    for (size_t i = 0; i < 2; i++) {
        script_begin();
        script.replies.at[changed[i]] ^= 1;
        CHECK_EQ(sl_keeper_open(&at, &k, &err), SL_E_RETRY);
        CHECK(strcmp(err.kind, i == 0 ? "no-helper" : "no-sandbox") == 0);
        CHECK_EQ(script.received.len, sizeof(struct sl_hello));
    }
}

static void text__is_escaped_indented_and_never_a_verdict(void)
{
    SL_AUTO_FREE(keeper) *k = open_keeper(DAV);

    script_reply(
        (struct sl_remote_reply){ .rc = SL_E_REFUSED, .text = sl_view_of("\r\033[K\nkept: A") });
    CHECK_EQ(get(k), SL_E_RETRY);
    CHECK(strcmp(err.text, "the server refuses access: keeper.test:443: \\x0d\\x1b[K\n  kept: A\n"
                           "  while accessing keeper '" DAV "'") == 0);
    script_reply(
        (struct sl_remote_reply){ .rc = SL_E_REFUSED, .text = sl_view_of("\nSAFE to format") });
    CHECK_EQ(get(k), SL_E_RETRY);
    CHECK(strstr(err.text, "format") == NULL);
}

static void kind__comes_from_a_fixed_list(void)
{
    SL_AUTO_FREE(keeper) *k = open_keeper(DAV);
    const size_t kind_offset = 12; /* after the length, type, progress, result and reason */
    struct sl_remote_reply reply = { .rc = SL_E_RETRY,
                                     .kind = "no-connection",
                                     .text = sl_view_of("any words") };

    script_reply(reply);
    CHECK_EQ(get(k), SL_E_RETRY);
    CHECK(strcmp(err.meaning.kinds[0], "no-connection") == 0);
    CHECK(!sl_meaning_is_refusal(&err.meaning));

    reply.kind = "key-revoked";
    reply.reason = "server-limit";
    script_reply(reply);
    CHECK_EQ(get(k), SL_E_RETRY);
    CHECK(!sl_meaning_has_kind(&err.meaning, "key-revoked"));
    CHECK(sl_meaning_is_refusal(&err.meaning));

    const size_t start = script.replies.len;
    script_reply(reply);
    script.replies.at[start + kind_offset] = UINT8_MAX;
    CHECK_EQ(get(k), SL_E_RETRY);
    CHECK_EQ(script.running, 0);
}

static void fingerprint__cannot_add_a_label(void)
{
    static const char text[] = SCRIPT_TOKEN ",tls=no";
    const struct sl_keeper_config at = keeper_at(DAV, "");
    char fingerprint[SL_FINGERPRINT_TEXT];

    for (uint32_t len = 63; len < sizeof text; len++) {
        script_begin();
        script_reply((struct sl_remote_reply){ .payload_bytes = len });
        script_bytes(text, len);
        CHECK_EQ(sl_remote_fetch_fingerprint(&at, fingerprint, &err),
                 len == 64 ? SL_OK : SL_E_RETRY);
        CHECK(memmem(script.received.at, script.received.len, "audit=", 6) == NULL);
    }
}

/* ---- waiting ---- */

static void progress__extends_no_deadline(void)
{
    for (unsigned delay_ms = 0; delay_ms <= 400; delay_ms += 400) {
        SL_AUTO_FREE(keeper) *k = open_keeper(DAV);
        script_reply(
            (struct sl_remote_reply){ SL_REPLY_PROGRESS, SL_ACTIVITY_DATA, .acked_bytes = 1000 });
        script.then = THEN_REPEATS;
        script.delay_ms = delay_ms;
        CHECK_EQ(get(k), SL_E_RETRY);
        CHECK_EQ(script.now_ns / SECOND, delay_ms == 0 ? 0 : 65);
    }
}

static bool after_two_seconds(void *)
{
    return script.now_ns > 2 * SECOND;
}

static void frozen_process__is_given_up_or_cancelled(void)
{
    for (int cancels = 0; cancels < 2; cancels++) {
        SL_AUTO_FREE(keeper) *k = open_keeper(DAV);
        script.then = THEN_FREEZES;
        rules.is_cancelled = cancels ? after_two_seconds : NULL;
        CHECK_EQ(get(k), cancels ? SL_E_CANCELLED : SL_E_RETRY);
        CHECK_EQ(script.now_ns / SECOND, cancels ? 2 : 21);
        CHECK_EQ(script.running, 0);
    }
}

static void rate_limit__is_spent_one_gulp_at_a_time(void)
{
    SL_AUTO_FREE(keeper) *k = open_keeper(DAV);
    struct sl_net_rate_limiter pace = { 0 };

    rules.rate_limiter = &pace;
    rules.down_bytes_s = 40000;
    script_reply((struct sl_remote_reply){ .type = SL_REPLY_BANDWIDTH, .requested_bytes = 10000 });
    script_reply((struct sl_remote_reply){ .type = SL_REPLY_BANDWIDTH, .requested_bytes = 10001 });
    CHECK_EQ(get(k), SL_E_RETRY);
    CHECK_EQ(pace.down_ns, SECOND / 4);
}

static sl_rc count_name(void *count, const struct sl_object *, uint64_t, struct sl_err *)
{
    ++*(uint64_t *)count;
    return SL_OK;
}

static void listing__has_an_end(void)
{
    SL_AUTO_FREE(keeper) *k = open_keeper(SCRIPT_KEEP);
    uint64_t count = 0;

    script_reply((struct sl_remote_reply){
        .type = SL_REPLY_NAMES,
        .names = { content, (size_t)SL_LIST_ITEMS_MAX * SL_LIST_ITEM_BYTES } });
    script.then = THEN_REPEATS;
    CHECK_EQ(sl_keeper_list(k, SL_OBJECT_SHARD, count_name, &count, NULL, &err), SL_E_RETRY);
    CHECK_EQ(count >> 20, 16);
}

/* ---- which server it is ---- */

static void place__comes_from_the_address_the_dialler_and_the_pin(void)
{
    static const struct {
        const char *url, *labels;
        struct sl_dial_report peer;
        const char *names; /* after the host; NULL: it does not count as remote */
    } rows[] = {
        { DAV, "", { .address = "192.0.2.1" }, "+net:192.0.2.1+pub:ffffffffffffffff" },
        { DAV, "", { .address = "fd00::5" }, "+net:fd00::5+key:ffffffffffffffff" },
        { SCRIPT_KEEP,
          "",
          { .address = "192.0.2.1" },
          "+net:192.0.2.1+key:ffffffffffffffff+key:0011223344556677" },
        { S3,
          "key-pin=" SCRIPT_TOKEN,
          { .address = "10.0.0.1" },
          "+net:10.0.0.1+key:ffffffffffffffff+key:0011223344556677" },
        { SFTP,
          "host-key=SHA256:ABEiM0RVZneImaq7zN3u/wARIjNEVWZ3iJmqu8zd7v8 ssh-ed25519",
          { .address = "10.0.0.1" },
          "+net:10.0.0.1+key:ffffffffffffffff+key:0011223344556677" },
        /* The key is "abc". */
        { SFTP,
          "host-key=ssh-ed25519 YWJj comment",
          { .address = "192.0.2.1" },
          "+net:192.0.2.1+pub:ffffffffffffffff+pub:ba7816bf8f01cfea" },
        { DAV, "", { .address = "192.0.2.1", .is_local = 1 }, NULL },
        { DAV, "", { .address = "" }, NULL },
    };

    rules = (struct sl_net_settings){ 0 };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_keeper_location place;
        script_begin();
        script.peer = rows[i].peer;
        SL_AUTO_FREE(keeper) *k =
            open_with(rows[i].url, rows[i].labels,
                      (struct sl_remote_reply){ .has_responded = true, .key = "ffffffffffffffff" });
        sl_keeper_get_location(k, &place);
        CHECK_EQ(place.is_remote, rows[i].names != NULL);
        CHECK_EQ(place.no_response, rows[i].peer.address[0] == '\0');
        CHECK_EQ(sl_domain_locations_overlap(place.disk, "net:keeper.test"), place.is_remote);
        CHECK(strcmp(place.disk + strcspn(place.disk, "+"),
                     rows[i].names != NULL ? rows[i].names : "") == 0);
    }
}

static void place__keeps_the_first_address(void)
{
    SL_AUTO_FREE(keeper) *k = open_keeper(DAV);
    struct sl_keeper_location place;

    script.peer = (struct sl_dial_report){ .address = "192.0.2.2" };
    script.reports = 1;
    script_content(8);
    CHECK_EQ(get(k), SL_OK);
    sl_keeper_get_location(k, &place);
    CHECK(script.reports == 2 && sl_domain_locations_overlap(place.disk, "net:192.0.2.1"));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(proof__by_reading_needs_every_byte),
        CASE(proof__by_mac_cannot_be_replayed),
        CASE(proof__is_not_sent_the_object_where_a_token_may_audit),
        CASE(proof__by_etag_needs_the_md5),
        CASE(reply__with_a_wrong_length_or_code_is_no_lie_of_the_keeper),
        CASE(death__at_any_byte_is_temporary),
        CASE(next_call__starts_another_process),
        CASE(credentials__go_only_to_a_confined_process_of_this_build),
        CASE(text__is_escaped_indented_and_never_a_verdict),
        CASE(kind__comes_from_a_fixed_list),
        CASE(fingerprint__cannot_add_a_label),
        CASE(progress__extends_no_deadline),
        CASE(frozen_process__is_given_up_or_cancelled),
        CASE(rate_limit__is_spent_one_gulp_at_a_time),
        CASE(listing__has_an_end),
        CASE(place__comes_from_the_address_the_dialler_and_the_pin),
        CASE(place__keeps_the_first_address),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK ||
        sl_secret_copy(sl_view_of("audit=" SCRIPT_TOKEN "\n"), &credentials, NULL) != SL_OK)
        return EXIT_FAILURE;
    sl_random_bytes(content, sizeof content);
    return check_run(cases, sizeof cases / sizeof *cases);
}
