/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * VOICE.txt: word for word what docs/format/signers.md says, and nothing else is read.
 */
#include "sample_signers.h"

static struct sl_buf file_of(const struct sl_signers_file *v)
{
    struct sl_buf out = sl_buf_upto(SL_SIGNERS_FILE_MAX);

    CHECK_EQ(sl_signers_file_write(v, &out, NULL), SL_OK);
    return out;
}

static struct sl_signers_file own_voice(void)
{
    struct sl_signers_file v = { .is_personal = true, .need = 1, .count = 1, .present = 2 };
    struct sl_sign_key key = speakers_key(7);

    sl_sign_get_public_key(&key, v.keys[0]);
    sl_secret_free(key.bytes);
    return v;
}

/* The page shows both, between ``` lines. VOICE-3, VOICE-7 */
static void voice__is_word_for_word_that_of_the_page(void)
{
    static char page[65536];
    const char *source = getenv("SL_SOURCE");
    struct sl_signers_file own = own_voice();
    struct speakers s;
    char path[4096];

    speakers_new(&s, 3, 5);
    (void)snprintf(path, sizeof path, "%s/docs/format/signers.md", source != NULL ? source : ".");
    FILE *f = fopen(path, "re");
    CHECK(f != NULL);
    if (f != NULL) {
        page[fread(page, 1, sizeof page - 1, f)] = '\0';
        (void)fclose(f);
    }
    SL_AUTO_CLEAR(buf) makers = file_of(&s.voice), mine = file_of(&own);
    const struct sl_buf *both[] = { &makers, &mine };
    for (size_t i = 0; i < 2; i++) {
        char block[SL_SIGNERS_FILE_MAX + 16];
        (void)snprintf(block, sizeof block, "```\n%.*s```\n", (int)both[i]->len,
                       (const char *)both[i]->at);
        CHECK(strstr(page, block) != NULL);
        if (strstr(page, block) == NULL)
            for (char *line = strtok(block, "\n"); line != NULL; line = strtok(NULL, "\n"))
                printf("#| %s\n", line);
    }
    speakers_end(&s);
}

static void voice__reads_what_it_writes(void)
{
    struct speakers s;

    for (unsigned count = 1; count <= SL_TRUSTEES_MAX; count++) {
        struct sl_signers_file back = { 0 };
        speakers_new(&s, sl_signers_threshold(1, count), count);
        if (s.voice.need < count) /* somebody never announced a key, and is counted all the same */
            s.voice.present &= ~2u;
        SL_AUTO_CLEAR(buf) file = file_of(&s.voice);
        CHECK_EQ(sl_signers_file_read(sl_buf_view(&file), &back, NULL), SL_OK);
        CHECK(back.need == s.voice.need && back.count == count && back.present == s.voice.present);
        for (unsigned i = 1; i <= count; i++)
            CHECK((back.present >> i & 1) == 0 ||
                  memcmp(back.keys[i - 1], s.voice.keys[i - 1], SL_SIGN_PUBLIC_BYTES) == 0);
        speakers_end(&s);
    }
}

/* Whether byte `at` is of a key itself: changed, it may be somebody else's key, which is what the
 * digits are for. */
static bool is_key(struct sl_view file, size_t at)
{
    size_t end = at;

    while (file.at[end] != '\n')
        end++;
    size_t begin = at;
    while (begin > 0 && file.at[begin - 1] != '\n')
        begin--;
    return file.at[begin] != '#' && at != end && end - at <= 43;
}

/* VOICE-3: ssh-keygen does not notice "need: 1 of 5", so every byte counts here. */
static void refuses_changes(const struct sl_signers_file *v)
{
    static const uint8_t with[] = { 1, 2, 4, 0x80 };
    SL_AUTO_CLEAR(buf) file = file_of(v);
    SL_AUTO_CLEAR(buf) as_it_was = file_of(v);
    struct sl_signers_file back;

    for (size_t i = 0; i < file.len; i++) {
        for (size_t w = 0; w < sizeof with; w++) {
            file.at[i] ^= with[w];
            sl_rc rc = sl_signers_file_read(sl_buf_view(&file), &back, NULL);
            CHECK(rc == SL_E_BROKEN || (rc == SL_OK && is_key(sl_buf_view(&as_it_was), i)));
            file.at[i] ^= with[w];
        }
    }
    for (size_t len = 0; len < file.len; len++) /* whole lines of keys may be missing: VOICE-3 */
        CHECK(sl_signers_file_read(view_of(file.at, len), &back, NULL) == SL_E_BROKEN ||
              file.at[len - 1] == '\n');
}

static void voice__refuses_every_changed_byte(void)
{
    struct sl_signers_file own = own_voice();
    struct speakers s;

    speakers_new(&s, 3, 5);
    refuses_changes(&s.voice);
    refuses_changes(&own);
    speakers_end(&s);
}

static void voice__refuses_one_key_twice_and_too_few(void)
{
    struct speakers s;
    struct sl_err err = { 0 };
    struct sl_buf out = sl_buf_upto(SL_SIGNERS_FILE_MAX);

    speakers_new(&s, 2, 3);
    memcpy(s.voice.keys[2], s.voice.keys[0], SL_SIGN_PUBLIC_BYTES);
    CHECK_EQ(sl_signers_file_write(&s.voice, &out, &err), SL_E_USAGE);
    CHECK(strstr(err.text, "signers 1 and 3") != NULL);
    s.voice.present = 1u << 2;
    CHECK_EQ(sl_signers_file_write(&s.voice, &out, &err), SL_E_USAGE);
    CHECK(strstr(err.text, "2 needed for a valid statement") != NULL);
    CHECK_EQ(out.len, 0);
    speakers_end(&s);
}

/* VOICE-2: of a voice that needs nobody every letter would be the makers' word. */
static void voice__that_needs_nobody_is_refused(void)
{
    static const char *const places[] = { "# need: ", "# What ", "signed by " };
    struct sl_buf out = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    struct sl_signers_file back;
    struct sl_err err = { 0 };
    struct speakers s;

    speakers_new(&s, 1, 3);
    SL_AUTO_CLEAR(buf) file = file_of(&s.voice);
    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        uint8_t *at = memmem(file.at, file.len, places[i], strlen(places[i]));
        CHECK(at != NULL && at[strlen(places[i])] == '1');
        if (at != NULL)
            at[strlen(places[i])] = '0';
    }
    CHECK_EQ(sl_signers_file_read(sl_buf_view(&file), &back, NULL), SL_E_BROKEN);
    s.voice.need = 0;
    CHECK_EQ(sl_signers_file_write(&s.voice, &out, &err), SL_E_USAGE);
    CHECK(strstr(err.text, "a signers file cannot require signatures from 0 of 3 keys") != NULL &&
          out.len == 0);
    speakers_end(&s);
}

/* VOICE-2: a stranger's file counts keys for which there is no room. */
static void voice__of_more_than_sixteen_keys_is_refused(void)
{
    static char text[SL_SIGNERS_FILE_MAX]; /* on the stack it would stand where keys may not go */
    char key[SL_SSH_KEY_TEXT + 1];
    struct speakers s;

    speakers_new(&s, 1, 1);
    sl_ssh_public_key_format(s.voice.keys[0], key);
    for (unsigned count = SL_TRUSTEES_MAX; count <= 99; count++) {
        struct sl_signers_file back = { .need = 77 };
        (void)snprintf(text, sizeof text,
                       "# SAFELIGHT VOICE 1\n# need: 1 of %u\n%u namespaces=\"safelight\" %s\n",
                       count, count, key);
        CHECK_EQ(sl_signers_file_read(view_text(text), &back, NULL), SL_E_BROKEN);
        CHECK_EQ(back.need, 77);
    }
    speakers_end(&s);
}

static void voice__names_a_version_that_it_does_not_know(void)
{
    struct sl_signers_file v;
    struct sl_err err = { 0 };

    CHECK_EQ(sl_signers_file_read(view_text("# SAFELIGHT VOICE 2\n"), &v, &err), SL_E_BROKEN);
    CHECK(strstr(err.text, "version 2") != NULL);
    CHECK_EQ(sl_signers_file_read(view_text("1 ssh-ed25519 AAAA\n"), &v, &err), SL_E_BROKEN);
    CHECK(strstr(err.text, "not a signers file") != NULL);
}

/* VOICE-2: of two texts that contradict each other, somebody signed both. */
static void need__lets_any_two_groups_share_somebody(void)
{
    for (unsigned m = 1; m <= SL_TRUSTEES_MAX; m++)
        for (unsigned t = 1; t <= m; t++) {
            unsigned need = sl_signers_threshold(t, m);
            CHECK(need >= t && need <= m && 2 * need > m);
            CHECK(need == t || 2 * (need - 1) <= m);
        }
}

/* VOICE-1, VOICE-7: one person, several productions, and themselves: no key tells of another. These
 * seeds, which the page has, too, were made by Python's hmac. */
static void key__belongs_to_one_production_or_to_none(void)
{
    static const uint8_t own[] = { 0xc2, 0xbb, 0x4e, 0x9a, 0xd4, 0xc5, 0xfa, 0x6b, 0x07, 0x60, 0x91,
                                   0x4b, 0xdf, 0xd5, 0xfd, 0xad, 0xa3, 0xbb, 0xdd, 0x27, 0x58, 0xb1,
                                   0xc8, 0xeb, 0x1c, 0x73, 0x06, 0x3d, 0x9d, 0xe2, 0x30, 0xe7 };
    static const uint8_t makers[] = { 0x97, 0xc8, 0x8f, 0xb9, 0xb4, 0xfd, 0xb1, 0x65,
                                      0x9c, 0x92, 0x4a, 0xfd, 0x9e, 0xc6, 0xe5, 0x87,
                                      0x76, 0x34, 0x5e, 0x74, 0x1c, 0xc3, 0x9b, 0xae,
                                      0x60, 0x10, 0xea, 0xf6, 0xfa, 0x10, 0x27, 0x9f };
    struct sl_age_identity *person = NULL;
    struct sl_sign_key key = { 0 };
    uint8_t bytes[32];

    memset(bytes, 5, sizeof bytes);
    CHECK_EQ(sl_age_identity_from_bytes(view_of(bytes, sizeof bytes), &person, NULL), SL_OK);
    CHECK_EQ(sl_signers_derive_signing_key(person, (struct sl_view){ 0 }, &key, NULL), SL_OK);
    CHECK(memcmp(sl_secret_expose(key.bytes).at, own, sizeof own) == 0);
    sl_secret_free(key.bytes);
    memset(bytes, 0xab, sizeof bytes);
    CHECK_EQ(sl_signers_derive_signing_key(person, view_of(bytes, sizeof bytes), &key, NULL),
             SL_OK);
    CHECK(memcmp(sl_secret_expose(key.bytes).at, makers, sizeof makers) == 0);
    sl_secret_free(key.bytes);
    sl_age_identity_free(person);
}

/* VOICE-5 */
static void digits__are_the_first_32_of_the_sha256(void)
{
    char digits[SL_SIGNERS_FINGERPRINT_TEXT];

    sl_signers_fingerprint(view_text("abc"), digits); /* FIPS 180-4's own example */
    CHECK(strcmp(digits, "ba78 16bf 8f01 cfea 4141 40de 5dae 2223") == 0);
}

static const struct check_case cases[] = {
    CASE(voice__is_word_for_word_that_of_the_page),
    CASE(voice__reads_what_it_writes),
    CASE(voice__refuses_every_changed_byte),
    CASE(voice__refuses_one_key_twice_and_too_few),
    CASE(voice__that_needs_nobody_is_refused),
    CASE(voice__of_more_than_sixteen_keys_is_refused),
    CASE(voice__names_a_version_that_it_does_not_know),
    CASE(need__lets_any_two_groups_share_somebody),
    CASE(key__belongs_to_one_production_or_to_none),
    CASE(digits__are_the_first_32_of_the_sha256),
};

SPEAKERS_MAIN(cases)
