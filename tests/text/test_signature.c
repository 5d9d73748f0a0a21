/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Signatures in what people save and forward.
 */
#include <stdio.h>
#include <string.h>

#include "base/os.h"
#include "check.h"
#include "crypto/secret.h"
#include "crypto/ssh_sign.h"
#include "text/text.h"

static char signatures[2][SL_SSH_SIGNATURE_TEXT + 1]; /* of two texts */
static char file[4096];

static void sign(void)
{
    uint8_t seed[SL_SIGN_SEED_BYTES] = { 1 };
    struct sl_sign_key key = { 0 };
    struct sl_ssh_signature one;

    CHECK_EQ(sl_secret_copy((struct sl_view){ seed, sizeof seed }, &key.bytes, NULL), SL_OK);
    for (size_t i = 0; i < 2; i++) {
        sl_ssh_sign(&key, (struct sl_view){ seed, i }, &one);
        sl_ssh_signature_format(&one, signatures[i]);
    }
    sl_secret_free(key.bytes);
}

/* How many there are; each has to be one of ours, in their order. */
static size_t found(size_t len, size_t room)
{
    struct sl_ssh_signature all[3];
    char text[SL_SSH_SIGNATURE_TEXT + 1];
    size_t count = 9;

    CHECK_EQ(sl_text_find_signatures((struct sl_view){ (const uint8_t *)file, len }, all, room,
                                     &count, NULL),
             SL_OK);
    for (size_t i = 0; i < count && i < 2; i++) {
        sl_ssh_signature_format(&all[i], text);
        CHECK(strcmp(text, signatures[i]) == 0);
    }
    return count;
}

/* Both, each line after `before` and before `after`. */
static size_t put_both(const char *before, const char *after)
{
    size_t len = (size_t)snprintf(file, sizeof file, "%sHere they are:%s", before, after);

    for (size_t i = 0; i < 2; i++)
        for (const char *line = signatures[i]; *line != '\0'; line = strchr(line, '\n') + 1)
            len += (size_t)snprintf(file + len, sizeof file - len, "%s%.*s%s", before,
                                    (int)strcspn(line, "\n"), line, after);
    return len;
}

static void signatures__are_found_whatever_mail_put_around_them(void)
{
    sign();
    CHECK_EQ(found(put_both("", "\n"), 3), 2);
    CHECK_EQ(found(put_both("> > ", "\r\n"), 3), 2);
    CHECK_EQ(found(put_both("\t| ", " \n\n"), 3), 2);
    CHECK_EQ(found(put_both("", "\n"), 1), 1); /* no more than there is room for */
    CHECK_EQ(found(0, 3), 0);
}

static void signatures__are_found_as_notepad_saves_them(void)
{
    size_t len = strlen(signatures[0]);

    sign();
    file[0] = (char)0xff;
    file[1] = (char)0xfe;
    for (size_t i = 0; i < len; i++) {
        file[2 + 2 * i] = signatures[0][i];
        file[3 + 2 * i] = '\0';
    }
    CHECK_EQ(found(2 + 2 * len, 3), 1);
}

static void signatures__that_were_cut_or_altered_are_none(void)
{
    sign();
    size_t len = put_both("", "\n"), one = strlen("Here they are:\n") + SL_SSH_SIGNATURE_TEXT;
    CHECK_EQ(found(len - 40, 3), 1); /* without the last line of the second */
    CHECK_EQ(found(one / 2, 3), 0);
    file[one + 100] = '!';
    CHECK_EQ(found(len, 3), 1);
    CHECK_EQ(found(put_both("", "<\n"), 3), 0); /* It starts no HTML tag. */
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(signatures__are_found_whatever_mail_put_around_them),
        CASE(signatures__are_found_as_notepad_saves_them),
        CASE(signatures__that_were_cut_or_altered_are_none),
    };

    return sl_crypto_init(sl_os_real(), NULL) == SL_OK
               ? check_run(cases, sizeof cases / sizeof *cases)
               : 1;
}
