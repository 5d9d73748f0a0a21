/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Base 64: RFC 4648's rules, one text for one run of bytes.
 */
#include "base/base64.h"

#include "check.h"

static struct sl_view text(const char *s)
{
    return (struct sl_view){ (const uint8_t *)s, strlen(s) };
}

static void base64__knows_its_rfc(void)
{
    static const struct {
        const char *plain, *bare, *padded;
    } row[] = {
        { "", "", "" },
        { "f", "Zg", "Zg==" },
        { "fo", "Zm8", "Zm8=" },
        { "foo", "Zm9v", "Zm9v" },
        { "foob", "Zm9vYg", "Zm9vYg==" },
        { "fooba", "Zm9vYmE", "Zm9vYmE=" },
        { "foobar", "Zm9vYmFy", "Zm9vYmFy" },
        { "\xff\xfe\xfd", "//79", "//79" }, /* the last two of the alphabet */
        { "\xfb\xef\xbe", "++++", "++++" },
    };

    for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
        struct sl_view plain = text(row[i].plain);
        char wrote[16];
        uint8_t back[16];
        size_t made = sl_base64_encode(plain, wrote);

        CHECK(made == strlen(row[i].bare) && memcmp(wrote, row[i].bare, made) == 0);
        CHECK_EQ(made, SL_BASE64_LEN(plain.len));
        made = sl_base64_encode_padded(plain, wrote);
        CHECK(made == strlen(row[i].padded) && memcmp(wrote, row[i].padded, made) == 0);
        CHECK_EQ(made, SL_BASE64_PADDED_LEN(plain.len));
        CHECK(sl_base64_decode(text(row[i].bare), back, &made));
        CHECK(made == plain.len && memcmp(back, row[i].plain, made) == 0);
        CHECK(sl_base64_decode_padded(text(row[i].padded), back, plain.len, &made));
        CHECK(made == plain.len && memcmp(back, row[i].plain, made) == 0);
        CHECK(made == 0 ||
              !sl_base64_decode_padded(text(row[i].padded), back, plain.len - 1, &made));
    }
}

static void base64__refuses_every_other_text(void)
{
    static const char *const bare[] = { "Z",     "Zh",    "Zm9",  "Zg=",    "Zg==",
                                        "Zm8=",  "Zm9vY", "Zm-v", "Zm_v",   "Zm 9v",
                                        "Zm9v ", "\n",    "=",    "Zm9v\r", "Zm9\xe9" };
    static const char *const padded[] = { "Zg",   "Zg=",   "Z===",    "====",   "=",
                                          "Zm8",  "Zh==",  "Zm9=",    "Zm8=\n", "Zg==Zg==",
                                          "Z=g=", "Zm9v=", "Zm9v====" };
    uint8_t back[16];
    size_t made = 77;

    for (size_t i = 0; i < sizeof bare / sizeof *bare; i++)
        CHECK(!sl_base64_decode(text(bare[i]), back, &made));
    for (size_t i = 0; i < sizeof padded / sizeof *padded; i++)
        CHECK(!sl_base64_decode_padded(text(padded[i]), back, sizeof back, &made));
    CHECK_EQ(made, 77);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(base64__knows_its_rfc),
        CASE(base64__refuses_every_other_text),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
