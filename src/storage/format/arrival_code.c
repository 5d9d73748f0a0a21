/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes arrival codes, and finds them in typed or pasted text.
 */
#include "format/arrival_code.h"

#include <stdio.h>
#include <string.h>

#include "base/confusables.h"
#include "base/message.h"
#include "crypto/derive.h"

#define CODE_DIGITS  10u
#define HALF_DIGITS  5u
#define HALF_MODULUS 100000u
/* A wrong digit, or two swapped neighbours, never leave a multiple of 13. */
#define CHECK_FACTOR 13u
#define CODE_COUNT   769230769u

static void format_code(uint64_t value, char ret[SL_ARRIVAL_CODE_TEXT])
{
    (void)snprintf(ret, SL_ARRIVAL_CODE_TEXT, "%05u-%05u",
                   (unsigned)(value / HALF_MODULUS % HALF_MODULUS),
                   (unsigned)(value % HALF_MODULUS));
}

void sl_arrival_code_compute(const uint8_t production[SL_PRODUCTION_BYTES],
                             const struct sl_id *roll, char ret[SL_ARRIVAL_CODE_TEXT])
{
    uint8_t derived[8];

    sl_hkdf_sha256((struct sl_view){ roll->bytes, sizeof roll->bytes },
                   (struct sl_view){ production, SL_PRODUCTION_BYTES },
                   sl_view_of("safelight/1 arrived"), derived, sizeof derived);
    struct sl_cur c = sl_cur_over((struct sl_view){ derived, sizeof derived });
    format_code(sl_cur_u64(&c) % CODE_COUNT * CHECK_FACTOR, ret);
}

char sl_arrival_code_classify(uint32_t point)
{
    if (sl_confusables_digit_value(point) < 10)
        return (char)('0' + sl_confusables_digit_value(point));
    if (point == '-' || point == '.' || point == 0x640 || point == 0x2212 ||
        (point >= 0x2010 && point <= 0x2015))
        return '-';
    if (point == ' ' || point == 0xa0 || point == 0x202f || (point >= 0x2000 && point <= 0x200a))
        return ' ';
    if (((point | 0x20) >= 'a' && (point | 0x20) <= 'z') || (point >= 0xc0 && point < 0x600) ||
        (point >= 0x621 && point <= 0x64a) || (point >= 0x900 && point < 0x2000) ||
        (point >= 0x3040 && point < 0xd800))
        return 'a';
    return point != 0x61c && point != 0xfeff && (point < 0x200b || point > 0x206f) ? '?' : '\0';
}

/* Consumes one visible character, and returns its class. NUL is the end. */
static char read_character(const char **text)
{
    char class = '\0';

    while (class == '\0' && **text != '\0') {
        size_t len = 0;
        const uint32_t point = sl_utf8_decode_char(
            (struct sl_view){ (const uint8_t *)*text, strnlen(*text, 4) }, &len);
        *text += len > 0 ? len : 1;
        class = sl_arrival_code_classify(len > 0 ? point : '?');
    }
    return class;
}

/* A chat may have only a time and a telephone number before the codes. */
bool sl_arrival_code_is_message(const char *text)
{
    const char *line_end = strchr(text, '\n');

    if ((line_end != NULL && strpbrk(line_end, "0123456789") != NULL) ||
        strpbrk(text, ":+") != NULL)
        return true;
    while (*text != '\0')
        if (read_character(&text) == 'a')
            return true;
    return false;
}

static size_t copy_digits(const char *text, char ret[sizeof(struct sl_typed_arrival_code)])
{
    size_t count = 0;

    for (; *text != '\0'; text++)
        if (*text != '-')
            ret[count++] = *text;
    return count;
}

/* After what the two have in common at each end, a slip leaves at most two digits of each. */
bool sl_arrival_code_is_slip_of(const struct sl_typed_arrival_code *typed, const char *code)
{
    char a[sizeof *typed], b[sizeof *typed];
    size_t a_end = copy_digits(typed->text, a), b_end = copy_digits(code, b), same = 0;

    while (same < a_end && same < b_end && a[same] == b[same])
        same++;
    for (; a_end > same && b_end > same && a[a_end - 1] == b[b_end - 1]; b_end--)
        a_end--;
    return a_end - same <= 2 && b_end - same <= 2;
}

struct digit_groups {
    struct sl_typed_arrival_code typed;
    uint64_t value;
    unsigned digits, groups, longest;
    const char *end;
};

/* Appends the next group of digits, unless more than spaces and dashes come before it. */
static bool append_group(struct digit_groups *g)
{
    const char *at = g->end;
    size_t used = strlen(g->typed.text);
    unsigned length = 0;
    char c = read_character(&at);

    while (g->groups > 0 && (c == ' ' || c == '-'))
        c = read_character(&at);
    for (; c >= '0' && c <= '9'; c = read_character(&at), length++) {
        if (used + 2 < sizeof g->typed.text) {
            if (length == 0 && used > 0)
                g->typed.text[used++] = '-';
            g->typed.text[used++] = c;
        }
        if (g->digits++ < CODE_DIGITS)
            g->value = g->value * 10 + (unsigned)(c - '0');
        g->end = at;
    }
    g->groups += length > 0;
    g->longest = length > g->longest ? length : g->longest;
    return length > 0;
}

static struct digit_groups read_groups(const char *text, unsigned wanted_digits)
{
    struct digit_groups g = { .end = text };

    while (g.digits < wanted_digits && append_group(&g))
        continue;
    return g;
}

/* In every language, the numbers of parcels come before something like "(series 3fa9c01e)". */
static bool is_range_of_parcels(const struct digit_groups *g)
{
    const char *rest = g->end + strspn(g->end, "0123456789,-");

    if (strncmp(rest, " (", 2) != 0)
        return false;
    rest = strchr(rest + 2, ' ');
    return rest != NULL && strspn(rest + 1, "0123456789abcdef") == 8;
}

/* A message also has dates and telephone numbers. */
static bool resembles_code(const struct digit_groups *g)
{
    if (g->digits + 1 < CODE_DIGITS || g->digits > CODE_DIGITS + 1)
        return false;
    return g->groups == 1 ? g->digits == CODE_DIGITS
                          : g->groups == 2 && g->longest <= HALF_DIGITS + 1;
}

static bool is_before_code(const char *text)
{
    const struct digit_groups g = read_groups(text + strspn(text, " "), CODE_DIGITS);

    return g.digits == CODE_DIGITS && g.value % CHECK_FACTOR == 0;
}

bool sl_arrival_code_find_next(const char *text, size_t *offset, struct sl_typed_arrival_code *ret)
{
    const bool is_message = sl_arrival_code_is_message(text);

    for (const char *at = text + *offset; *at != '\0';) {
        struct digit_groups g = read_groups(at, CODE_DIGITS);
        const bool is_valid = g.digits == CODE_DIGITS && g.value % CHECK_FACTOR == 0;

        if (g.digits != CODE_DIGITS)
            g = read_groups(at, CODE_DIGITS - 1);
        if (g.groups == 0) {
            read_character(&at);
        } else if ((g.digits == 9 && g.groups == 3 && g.longest == 3) || is_range_of_parcels(&g)) {
            at = g.end; /* A roll's number is skipped whole, so that its end cannot begin a code. */
        } else if (is_message && (!is_valid || *g.end == ':') && !resembles_code(&g)) {
            at = read_groups(at, 1).end;
        } else {
            *ret = g.typed;
            ret->is_mistyped = !is_valid;
            if (g.digits == CODE_DIGITS)
                format_code(g.value, ret->text);
            /* The end of a telephone number may have been read with the start of a code. */
            const char *second = read_groups(at, 1).end;
            const bool overlaps =
                is_message && !is_valid && is_before_code(second) && !is_before_code(g.end);
            *offset = (size_t)((overlaps ? second : g.end) - text);
            return true;
        }
    }
    return false;
}
