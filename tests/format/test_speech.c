/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Bodies by which makers speak: read as written, refused when anything is off.
 */
#include "signing_body_samples.h"

#include "base/hex.h"

static struct sl_buf speech_bytes(size_t kind)
{
    struct sl_buf out = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    CHECK_EQ(speech_write(kind, &out), SL_OK);
    return out;
}

static void speech__reads_what_it_writes(void)
{
    SL_AUTO_CLEAR(buf) a = speech_bytes(SPEECH_VOICE), b = speech_bytes(SPEECH_TEXT);
    SL_AUTO_CLEAR(buf) c = speech_bytes(SPEECH_TOLD_VOICE), d = speech_bytes(SPEECH_SAID);
    struct sl_signing_key_body voice = { 0 };
    struct sl_text_body text = { 0 };
    struct sl_text_journal_body told = { 0 };
    struct sl_signature_body said = { 0 };
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    fixed_public(FIXED_SESSION, key);
    CHECK_EQ(sl_signing_key_body_read(sl_buf_view(&a), &voice, NULL), SL_OK);
    CHECK(a.len == 116 && voice.number == 3 && voice.epoch == 1);
    CHECK(memcmp(voice.key, key, sizeof key) == 0);
    CHECK_EQ(sl_text_body_read(sl_buf_view(&b), &text, NULL), SL_OK);
    CHECK(text.purpose == SL_TEXT_LETTER && text.wait_days == 0 && text.text.len == 10);
    CHECK_EQ(sl_text_journal_body_read(sl_buf_view(&c), &told, NULL), SL_OK);
    CHECK(told.signers_file.len == 20 && memcmp(told.signers_file.at, "# SAFELIGHT", 11) == 0);
    CHECK_EQ(sl_signature_body_read(sl_buf_view(&d), &said, NULL), SL_OK);
    CHECK(d.len == 624 && said.number == 3 && said.text_hash[0] == 0xee &&
          said.signature[63] == 0xcc && said.duress_field[511] == 0xdd);
}

static void speech__refuses_every_other_length_and_version(void)
{
    for (size_t kind = 0; kind < SPEECH_KINDS; kind++) {
        SL_AUTO_CLEAR(buf) b = speech_bytes(kind);
        struct sl_err err = { 0 };
        bool text = kind == SPEECH_TEXT; /* it goes on to the end, wherever that is */
        for (size_t len = 0; len < b.len; len++)
            CHECK(speech_read(kind, view_of(b.at, len), NULL) == SL_E_BROKEN ||
                  (text && len >= 16) || (kind == SPEECH_TOLD_VOICE && len == 48));
        CHECK_EQ(sl_buf_put(&b, view_of("", 1), NULL), SL_OK);
        CHECK_EQ(speech_read(kind, sl_buf_view(&b), NULL), text ? SL_OK : SL_E_BROKEN);
        b.len--;
        b.at[8] = 2;
        CHECK_EQ(speech_read(kind, sl_buf_view(&b), &err), SL_E_BROKEN);
        CHECK(strstr(err.text, "version 2") != NULL);
    }
}

static void speech__refuses_each_damaged_field(void)
{
    static const struct {
        const char *why;
        size_t kind, offset;
        uint8_t byte;
        const char *says;
    } damage[] = {
        { "VOICE-8 trustee 0", SPEECH_VOICE, 14, 0, "invalid trustee number: 0" },
        { "VOICE-8 trustee 17", SPEECH_VOICE, 14, 17, "invalid trustee number: 17" },
        { "VOICE-8 not zero", SPEECH_VOICE, 15, 1, "zero" },
        { "another suite", SPEECH_VOICE, 12, 2, "suite 2" },
        { "VOICE-8 not zero", SPEECH_TOLD, 12, 1, "zero" },
        { "VOICE-10 another text", SPEECH_TOLD_VOICE, 50, 'x', "does not match its checksum" },
        { "VOICE-8 trustee 0", SPEECH_SAID, 12, 0, "invalid trustee number: 0" },
        { "VOICE-8 not zero", SPEECH_SAID, 15, 1, "zero" },
        { "VOICE-8 not zero", SPEECH_ALIVE, 12, 1, "zero" },
    };

    for (size_t i = 0; i < sizeof damage / sizeof *damage; i++) {
        SL_AUTO_CLEAR(buf) b = speech_bytes(damage[i].kind);
        struct sl_err err = { 0 };
        b.at[damage[i].offset] = damage[i].byte;
        CHECK_EQ(speech_read(damage[i].kind, sl_buf_view(&b), &err), SL_E_BROKEN);
        if (strstr(err.text, damage[i].says) == NULL) {
            printf("# %s: %s\n", damage[i].why, err.text);
            check_that(0, "says what is wrong", __FILE__, __LINE__);
        }
    }
}

/* VOICE-9: every byte before the signature is under it, and so is the production. */
static void voice_key__is_its_trustees_for_one_production(void)
{
    SL_AUTO_CLEAR(buf) b = speech_bytes(SPEECH_VOICE);
    uint8_t trustee[SL_SIGN_PUBLIC_BYTES], other[SL_PRODUCTION_BYTES] = { 0xac };
    struct sl_signing_key_body d;

    fixed_public(FIXED_AUTHOR, trustee);
    CHECK_EQ(sl_signing_key_body_read(sl_buf_view(&b), &d, NULL), SL_OK);
    CHECK(sl_signing_key_body_verify(&d, speech_production, trustee));
    CHECK(!sl_signing_key_body_verify(&d, other, trustee));
    CHECK(!sl_signing_key_body_verify(&d, speech_production, d.key));
    for (size_t i = 14; i < b.len; i++) {
        b.at[i] ^= 1;
        CHECK(sl_signing_key_body_read(sl_buf_view(&b), &d, NULL) != SL_OK ||
              !sl_signing_key_body_verify(&d, speech_production, trustee));
        b.at[i] ^= 1;
    }
}

/* FORMAT-5 */
static void example__stands_on_the_page(void)
{
    static const char *const names[] = { "voice", "text", "text, for care", "said", "alive" };
    static const size_t kinds[] = { SPEECH_VOICE, SPEECH_TEXT, SPEECH_TOLD, SPEECH_SAID,
                                    SPEECH_ALIVE };
    static char page[65536], block[8192];
    const char *source = getenv("SL_SOURCE");
    char path[4096];
    size_t used = 0;

    for (size_t k = 0; k < sizeof kinds / sizeof *kinds; k++) {
        SL_AUTO_CLEAR(buf) b = speech_bytes(kinds[k]);
        used += (size_t)snprintf(block + used, sizeof block - used, "%s, %zu bytes%s:\n", names[k],
                                 b.len, b.len > 128 ? ", begins" : "");
        for (size_t at = 0; at < b.len && at < 128; at += 32) {
            char text[65] = "";
            sl_hex_encode(view_of(b.at + at, b.len - at < 32 ? b.len - at : 32), text);
            used += (size_t)snprintf(block + used, sizeof block - used, "%04zx  %s\n", at, text);
        }
    }
    (void)snprintf(path, sizeof path, "%s/docs/format/signers.md", source != NULL ? source : ".");
    FILE *f = fopen(path, "re");
    CHECK(f != NULL);
    if (f == NULL)
        return;
    page[fread(page, 1, sizeof page - 1, f)] = '\0';
    (void)fclose(f);
    CHECK(strstr(page, block) != NULL);
    if (strstr(page, block) == NULL)
        for (char *line = strtok(block, "\n"); line != NULL; line = strtok(NULL, "\n"))
            printf("#| %s\n", line);
}

int main(int argc, char **argv)
{
    static const char *const names[] = { "voice", "text", "told", "told-voice", "said", "alive" };
    static const struct check_case cases[] = {
        CASE(speech__reads_what_it_writes),
        CASE(speech__refuses_every_other_length_and_version),
        CASE(speech__refuses_each_damaged_field),
        CASE(voice_key__is_its_trustees_for_one_production),
        CASE(example__stands_on_the_page),
    };

    fixed_start();
    for (size_t kind = 0; argc > 1 && kind < SPEECH_KINDS; kind++) { /* a fuzz corpus */
        SL_AUTO_CLEAR(buf) b = speech_bytes(kind);
        char path[4096];
        (void)snprintf(path, sizeof path, "%s/%s", argv[1], names[kind]);
        FILE *f = fopen(path, "we");
        CHECK(f != NULL && fwrite(b.at, 1, b.len, f) == b.len && fclose(f) == 0);
    }
    return check_run(cases, sizeof cases / sizeof *cases);
}
