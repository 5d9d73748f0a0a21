/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What ssh-keygen and sha256sum say of the same files: each signature of ours is one of theirs and
 * the other way round, every group of signers, every changed byte.
 */
#include "fake/folder.h"
#include "sample_signers.h"

#define NO_SSH "ssh-keygen is not installed"

static char folder[FOLDER_TEXT];

static void put(const char *name, struct sl_view bytes)
{
    char path[FOLDER_TEXT * 2];

    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *f = fopen(path, "wbe");
    CHECK(f != NULL && fwrite(bytes.at, 1, bytes.len, f) == bytes.len);
    CHECK(f != NULL && fclose(f) == 0);
}

/* What a line of sh prints, run in the folder. */
static int run(const char *line, struct sl_buf *said)
{
    const struct sl_os *os = sl_os_real();
    char whole[FOLDER_TEXT + 1024];
    const char *const argv[] = { "sh", "-c", whole, NULL };

    (void)snprintf(whole, sizeof whole, "cd %s && { %s; } 2>log", folder, line);
    return os->run(os->self, argv, said);
}

static void put_voice(const struct sl_signers_file *v)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_SIGNERS_FILE_MAX);

    CHECK_EQ(sl_signers_file_write(v, &file, NULL), SL_OK);
    put("VOICE.txt", sl_buf_view(&file));
}

#define VERIFY "ssh-keygen -Y verify -f VOICE.txt -n safelight "

/* ---- one signature ---- */

static void put_u32(struct sl_buf *b, uint32_t n)
{
    const uint8_t bytes[] = { (uint8_t)(n >> 24), (uint8_t)(n >> 16), (uint8_t)(n >> 8),
                              (uint8_t)n };

    CHECK_EQ(sl_buf_put(b, view_of(bytes, sizeof bytes), NULL), SL_OK);
}

static void put_string(struct sl_buf *b, struct sl_view in)
{
    put_u32(b, (uint32_t)in.len);
    CHECK_EQ(sl_buf_put(b, in, NULL), SL_OK);
}

/* OpenSSH's own file of a private key (PROTOCOL.key), without a passphrase. */
static void put_private_key(const struct sl_sign_key *key)
{
    SL_AUTO_CLEAR(buf) all = sl_buf_upto(4096), inner = sl_buf_upto(4096);
    SL_AUTO_CLEAR(buf) public = sl_buf_upto(64), secret = sl_buf_upto(64);
    uint8_t half[SL_SIGN_PUBLIC_BYTES];
    char line[1024];

    sl_sign_get_public_key(key, half);
    put_string(&public, view_text("ssh-ed25519"));
    put_string(&public, view_of(half, sizeof half));
    CHECK_EQ(sl_buf_put(&secret, sl_secret_expose(key->bytes), NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&secret, view_of(half, sizeof half), NULL), SL_OK);
    put_u32(&inner, 7);
    put_u32(&inner, 7);
    CHECK_EQ(sl_buf_put(&inner, sl_buf_view(&public), NULL), SL_OK);
    put_string(&inner, sl_buf_view(&secret));
    put_string(&inner, (struct sl_view){ 0 });
    for (uint8_t pad = 1; inner.len % 8 != 0; pad++)
        CHECK_EQ(sl_buf_put(&inner, view_of(&pad, 1), NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&all, view_of("openssh-key-v1", 15), NULL), SL_OK);
    put_string(&all, view_text("none"));
    put_string(&all, view_text("none"));
    put_string(&all, (struct sl_view){ 0 });
    put_u32(&all, 1);
    put_string(&all, sl_buf_view(&public));
    put_string(&all, sl_buf_view(&inner));
    put("raw", sl_buf_view(&all));
    (void)snprintf(line, sizeof line,
                   "umask 077; { echo '-----BEGIN OPENSSH PRIVATE KEY-----'; base64 raw; "
                   "echo '-----END OPENSSH PRIVATE KEY-----'; } >key");
    CHECK_EQ(run(line, NULL), 0);
}

/* TEXT-3 */
static void signature__is_that_of_ssh_keygen_byte_for_byte(void)
{
    SL_AUTO_CLEAR(buf) theirs = sl_buf_upto(4096);
    struct speakers s;

    if (run("command -v ssh-keygen", NULL) != 0)
        return check_skip(NO_SSH);
    speakers_new(&s, 1, 1);
    speakers_sign(&s, view_text(SPEAKERS_LETTER));
    put("letter", view_text(SPEAKERS_LETTER));
    put_private_key(&s.keys[0]);
    CHECK_EQ(run("ssh-keygen -Y sign -f key -n safelight <letter", &theirs), 0);
    CHECK_EQ(theirs.len, SL_SSH_SIGNATURE_TEXT);
    CHECK(theirs.len == SL_SSH_SIGNATURE_TEXT &&
          memcmp(theirs.at, s.signatures[0], theirs.len) == 0);
    s.shown[0] = sl_buf_view(&theirs);
    CHECK_EQ(speakers_weigh(&s, view_text(SPEAKERS_LETTER)).outcome, SL_VERIFY_FILMMAKERS);
    theirs.len = 0;
    CHECK_EQ(run("ssh-keygen -Y sign -f key -n file <letter", &theirs), 0);
    CHECK_EQ(speakers_weigh(&s, view_text(SPEAKERS_LETTER)).outcome, SL_VERIFY_DAMAGED);
    speakers_end(&s);
}

/* ---- every group of signers ---- */

/* Bit i: ssh-keygen takes the signature that is shown as number i for that of line i. */
static uint32_t stock_says(const struct speakers *s, struct sl_view letter)
{
    SL_AUTO_CLEAR(buf) said = sl_buf_upto(4096);
    uint32_t good = 0;
    char name[32];

    put_voice(&s->voice);
    put("letter", letter);
    for (unsigned i = 1; i <= s->voice.count; i++) {
        (void)snprintf(name, sizeof name, "%u.sig", i);
        if (s->shown[i - 1].len > 0)
            put(name, s->shown[i - 1]);
    }
    CHECK_EQ(run("for i in 1 2 3 4 5 6 7; do [ ! -e $i.sig ] || " VERIFY
                 "-I $i -s $i.sig <letter >/dev/null && [ -e $i.sig ] && printf $i; done; rm -f "
                 "*.sig",
                 &said),
             0);
    for (size_t i = 0; i < said.len; i++)
        good |= 1u << (said.at[i] - '0');
    return good;
}

static void groups__are_judged_as_ssh_keygen_judges_each_signature(void)
{
    struct speakers s;

    if (run("command -v ssh-keygen", NULL) != 0)
        return check_skip(NO_SSH);
    for (unsigned m = 1; m <= 7; m++) {
        speakers_new(&s, sl_signers_threshold(1, m), m);
        speakers_sign(&s, view_text(SPEAKERS_LETTER));
        if (m > 2) /* one signs something else, one with the key of another */
            memcpy(s.signatures[1], s.signatures[0], sizeof s.signatures[0]);
        speakers_show(&s, ~1u);
        uint32_t good = stock_says(&s, view_text(SPEAKERS_LETTER));
        CHECK_EQ(good, (m > 2 ? ~4u : ~0u) & ((2u << m) - 2u));
        for (uint32_t who = 0; who < 2u << m; who += 2) {
            speakers_show(&s, who);
            struct sl_verify_result w = speakers_weigh(&s, view_text(SPEAKERS_LETTER));
            unsigned count = (unsigned)__builtin_popcount(who & good);
            CHECK_EQ(w.valid_count, count);
            CHECK_EQ(w.outcome == SL_VERIFY_FILMMAKERS, count >= s.voice.need);
        }
        speakers_end(&s);
    }
}

/* ---- every verdict ---- */

static void agrees(const struct speakers *s, struct sl_view letter, enum sl_verify_outcome as)
{
    struct sl_verify_result w = speakers_weigh(s, letter);
    unsigned good = (unsigned)__builtin_popcount(stock_says(s, letter));

    CHECK_EQ(w.outcome, as);
    CHECK_EQ(w.valid_count, good);
    CHECK_EQ(sl_verify_result_to_rc(&w) == SL_OK, good >= s->voice.need);
}

static void verdicts__are_those_of_ssh_keygen(void)
{
    struct sl_view letter = view_text(SPEAKERS_LETTER), other = view_text("Another.\n");
    struct speakers s, strangers;

    if (run("command -v ssh-keygen", NULL) != 0)
        return check_skip(NO_SSH);
    speakers_new(&s, 3, 5);
    speakers_new(&strangers, 4, 7);
    speakers_sign(&s, letter);
    speakers_sign(&strangers, letter);
    speakers_show(&s, 2u | 8u | 32u);
    agrees(&s, letter, SL_VERIFY_FILMMAKERS);
    agrees(&s, other, SL_VERIFY_ALTERED);
    speakers_show(&s, 2u | 8u);
    agrees(&s, letter, SL_VERIFY_TOO_FEW);
    speakers_show(&s, 0);
    s.shown[0] = s.shown[1] = view_of(s.signatures[0], 200);
    agrees(&s, letter, SL_VERIFY_DAMAGED);
    s.shown[0] = view_of(strangers.signatures[5], SL_SSH_SIGNATURE_TEXT);
    s.shown[1] = view_of(strangers.signatures[6], SL_SSH_SIGNATURE_TEXT);
    agrees(&s, letter, SL_VERIFY_UNKNOWN_SIGNERS);
    s.voice = (struct sl_signers_file){ .is_personal = true, .need = 1, .count = 1, .present = 2 };
    memcpy(s.voice.keys[0], strangers.voice.keys[5], SL_SIGN_PUBLIC_BYTES);
    agrees(&s, letter, SL_VERIFY_PERSON);
    speakers_end(&strangers);
    speakers_end(&s);
}

/* ---- every changed byte ---- */

static bool is_blank(char c)
{
    return c == '\n' || c == ' ';
}

/* Files 0, 1, 2, ...: `in`, with byte i changed in file i. White space of a signature is passed
 * over by both, in ways of their own. */
static size_t put_changed(struct sl_view in, bool signature)
{
    SL_AUTO_CLEAR(buf) changed = sl_buf_upto(4096);
    size_t count = 0;
    char name[32];

    CHECK_EQ(sl_buf_put(&changed, in, NULL), SL_OK);
    for (size_t i = 0; i < in.len; i++) {
        if (signature && is_blank((char)in.at[i]))
            continue;
        changed.at[i] ^= 1;
        (void)snprintf(name, sizeof name, "changed-%zu", count++);
        put(name, sl_buf_view(&changed));
        changed.at[i] ^= 1;
    }
    return count;
}

static void changed_byte__is_refused_by_ssh_keygen_and_here(void)
{
    struct sl_view letter = view_text(SPEAKERS_LETTER);
    SL_AUTO_CLEAR(buf) changed = sl_buf_upto(4096), said = sl_buf_upto(4096);
    struct speakers s;

    speakers_new(&s, 1, 1);
    speakers_sign(&s, letter);
    struct sl_view signature = view_of(s.signatures[0], SL_SSH_SIGNATURE_TEXT);
    CHECK_EQ(sl_buf_put(&changed, letter, NULL), SL_OK);
    s.shown[0] = signature;
    for (size_t i = 0; i < letter.len; i++) {
        changed.at[i] ^= 1;
        CHECK_EQ(speakers_weigh(&s, sl_buf_view(&changed)).outcome, SL_VERIFY_ALTERED);
        changed.at[i] ^= 1;
    }
    changed.len = 0;
    CHECK_EQ(sl_buf_put(&changed, signature, NULL), SL_OK);
    s.shown[0] = sl_buf_view(&changed);
    for (size_t i = 0; i < signature.len; i++) {
        changed.at[i] ^= 1;
        CHECK(speakers_weigh(&s, letter).outcome != SL_VERIFY_FILMMAKERS);
        changed.at[i] ^= 1;
    }
    if (run("command -v ssh-keygen", NULL) != 0)
        return check_skip(NO_SSH);
    put_voice(&s.voice);
    put("letter", letter);
    put("letter.sig", signature);
    CHECK_EQ(run(VERIFY "-I 1 -s letter.sig <letter", NULL), 0);
    CHECK_EQ(put_changed(letter, false), letter.len);
    CHECK_EQ(run("for f in changed-*; do " VERIFY
                 "-I 1 -s letter.sig <$f >/dev/null && echo $f; done; "
                 "rm changed-*",
                 &said),
             0);
    CHECK_EQ(said.len, 0);
    CHECK(put_changed(signature, true) > 290);
    CHECK_EQ(run("for f in changed-*; do " VERIFY "-I 1 -s $f <letter >/dev/null && echo $f; done; "
                 "rm changed-*",
                 &said),
             0);
    CHECK_EQ(said.len, 0);
    speakers_end(&s);
}

/* VOICE-5 */
static void digits__are_those_of_sha256sum(void)
{
    SL_AUTO_CLEAR(buf) said = sl_buf_upto(4096), file = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    char digits[SL_SIGNERS_FINGERPRINT_TEXT], bare[33] = "";
    struct speakers s;

    speakers_new(&s, 3, 5);
    CHECK_EQ(sl_signers_file_write(&s.voice, &file, NULL), SL_OK);
    sl_signers_fingerprint(sl_buf_view(&file), digits);
    for (const char *c = digits; *c != '\0'; c++)
        if (*c != ' ')
            (void)snprintf(bare + strlen(bare), 2, "%c", *c);
    put_voice(&s.voice);
    CHECK_EQ(run("sha256sum VOICE.txt", &said), 0);
    CHECK(said.len > 64 && memcmp(said.at, bare, 32) == 0);
    speakers_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(signature__is_that_of_ssh_keygen_byte_for_byte),
        CASE(groups__are_judged_as_ssh_keygen_judges_each_signature),
        CASE(verdicts__are_those_of_ssh_keygen),
        CASE(changed_byte__is_refused_by_ssh_keygen_and_here),
        CASE(digits__are_those_of_sha256sum),
    };

    speakers_start();
    folder_new(NULL, folder);
    int rc = check_run(cases, sizeof cases / sizeof *cases);
    folder_remove(folder);
    return rc;
}
