/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Offers a generated passphrase, and compares what the user types. The passphrase is part of the
 * terminal's prompt, because an ordinary message may end up in a log.
 */
#include "members/new_passphrase.h"

#include <stdio.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "text/text.h"

#define OWN_CHARS_MIN 10u /* for a passphrase that Safelight did not generate */

static const struct sl_passphrase_from TERMINAL = { .fd = -1 };

/* ---- a passphrase that a script brings ---- */

static bool is_too_short(const struct sl_secret *passphrase)
{
    const struct sl_view text = sl_secret_expose(passphrase);
    size_t count = 0;

    for (size_t i = 0; i < text.len; i++)
        count += (text.at[i] & 0xc0) != 0x80 ? 1 : 0;
    return count < OWN_CHARS_MIN;
}

static const char *too_short_text(void)
{
    return _("the passphrase has fewer than 10 characters");
}

static sl_rc read_from_script(const struct sl *sl, const struct sl_passphrase_from *from,
                              struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *passphrase = NULL;

    SL_TRY(sl_passphrase_read(sl_context_os(sl), from, "", false, &passphrase, err));
    SL_TRY(sl_text_decode_passphrase(passphrase, ret, err));
    if (is_too_short(*ret))
        sl_warn(sl, SL_TAG("passphrase-weak"),
                _("the new passphrase is weak, and a thief could guess it: %s\n"
                  "  six random words are better; Safelight suggests some if you type the "
                  "passphrase at a terminal"),
                too_short_text());
    return SL_OK;
}

/* ---- the passphrase of a key, at a terminal ---- */

struct offer {
    const struct sl_os *os;
    const char *prompt;
    const struct sl_passphrase_reuse *reuse;
    char words[SL_VERIFICATION_CODE_BYTES], numbers[SL_CODE_TEXT];
};

static sl_rc show_offer(const struct offer *offer, bool is_retry, struct sl_secret **ret,
                        struct sl_err *err)
{
    const char *hint = offer->reuse != NULL ? offer->reuse->hint : NULL;
    char text[SL_PASSPHRASE_PROMPT_SIZE];

    (void)snprintf(text, sizeof text,
                   _("%swrite down these six random words, which nobody can guess:\n"
                     "    %s\n"
                     "or these six numbers; then type what you wrote, with the spaces:\n"
                     "    %s\n"
                     "%s%s%s"),
                   is_retry ? _("That is not the passphrase below. Check the keyboard layout.\n"
                                "You cannot choose your own, because a thief could guess it.\n")
                            : "",
                   offer->words, offer->numbers, hint != NULL ? hint : "", hint != NULL ? "\n" : "",
                   offer->prompt);
    const sl_rc rc = sl_passphrase_read(offer->os, &TERMINAL, text, false, ret, err);
    sl_wipe(text, sizeof text);
    return rc;
}

/* *ret becomes the generated passphrase that `typed` stands for, or stays NULL. */
static sl_rc match_offer(const struct offer *offer, const struct sl_secret *typed,
                         struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *canonical = NULL;

    SL_TRY(sl_text_normalise_passphrase(typed, SL_TEXT_FORM_CANONICAL, &canonical, err));
    if (sl_view_is(sl_secret_expose(canonical), offer->words) ||
        sl_view_is(sl_secret_expose(canonical), offer->numbers))
        *ret = SL_TAKE(canonical);
    return SL_OK;
}

/* Returns SL_E_REFUSED if the user may try again. */
static sl_rc try_offer(const struct offer *offer, bool is_retry, struct sl_secret **ret,
                       struct sl_err *err)
{
    SL_AUTO_FREE(secret) *first = NULL, *second = NULL, *generated = NULL;
    char again[SL_PASSPHRASE_PROMPT_SIZE];

    SL_TRY(show_offer(offer, is_retry, &first, err));
    SL_TRY(match_offer(offer, first, &generated, err));
    if (generated == NULL)
        SL_TRY(offer->reuse != NULL ? offer->reuse->check(offer->reuse->ctx, first, err)
                                    : SL_E_REFUSED);
    (void)snprintf(again, sizeof again, _("%s, once more"), offer->prompt);
    SL_TRY(sl_passphrase_read(offer->os, &TERMINAL, again, false, &second, err));
    SL_TRY(sl_passphrase_check_same(first, second, err));
    *ret = generated != NULL ? SL_TAKE(generated) : SL_TAKE(first);
    return SL_OK;
}

/* Every attempt shows the same passphrase, which may be on paper already. */
static sl_rc prompt_for_generated(const struct sl *sl, const char *prompt,
                                  const struct sl_passphrase_reuse *reuse, struct sl_secret **ret,
                                  struct sl_err *err)
{
    struct offer offer = { .os = sl_context_os(sl), .prompt = prompt, .reuse = reuse };
    sl_rc rc = SL_E_REFUSED;

    sl_bip39_generate_passphrase(offer.words);
    sl_code_as_numbers(offer.words, offer.numbers);
    for (unsigned i = 0; i < SL_PASSPHRASE_TRIES && rc == SL_E_REFUSED; i++)
        rc = try_offer(&offer, i > 0, ret, err);
    sl_wipe(&offer, sizeof offer);
    return rc;
}

static sl_rc fail_not_typed(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("passphrase-weak"),
                      _("no passphrase was set: you did not type the one that was shown\n"
                        "  run the command again: it shows a new one to write down and type"));
}

sl_rc sl_new_passphrase_ask_first(const struct sl *sl, const struct sl_passphrase_from *from,
                                  bool no_passphrase, struct sl_secret **ret, struct sl_err *err)
{
    if (no_passphrase)
        return SL_OK;
    if (sl_passphrase_is_noninteractive(from))
        return read_from_script(sl, from, ret, err);
    const sl_rc rc = prompt_for_generated(sl, _("your new passphrase"), NULL, ret, err);
    return rc == SL_E_REFUSED ? fail_not_typed(err) : rc;
}

sl_rc sl_new_passphrase_ask(const struct sl *sl, const struct sl_passphrase_from *from,
                            bool no_passphrase, const char *prompt,
                            const struct sl_passphrase_reuse *reuse, struct sl_secret **ret,
                            struct sl_err *err)
{
    if (no_passphrase)
        return SL_OK;
    if (sl_passphrase_is_noninteractive(from))
        return read_from_script(sl, from, ret, err);
    const sl_rc rc = prompt_for_generated(sl, prompt, reuse, ret, err);
    if (rc == SL_E_USAGE)
        return sl_note(err, rc, "%s",
                       _("asking for the new passphrase: without a terminal, use "
                         "--new-passphrase-file or a similar option, or --new-no-passphrase"));
    return rc == SL_E_REFUSED ? fail_not_typed(err) : rc;
}

/* ---- the passphrase of an encrypted file, at a terminal ---- */

static sl_rc prompt_with_suggestion(const struct sl *sl, bool is_retry, struct sl_secret **ret,
                                    struct sl_err *err)
{
    char suggestion[SL_VERIFICATION_CODE_BYTES], text[SL_PASSPHRASE_PROMPT_SIZE];

    sl_bip39_generate_passphrase(suggestion);
    (void)snprintf(text, sizeof text,
                   _("%s%s%syou can use these six random words, which nobody can guess:\n"
                     "    %s\n"
                     "%s"),
                   is_retry ? _("a thief could guess that passphrase: ") : "",
                   is_retry ? too_short_text() : "", is_retry ? "\n  " : "", suggestion,
                   _("passphrase to encrypt with"));
    const sl_rc rc = sl_passphrase_prompt_twice(sl_context_os(sl), text, suggestion, ret, err);
    sl_wipe(suggestion, sizeof suggestion);
    sl_wipe(text, sizeof text);
    return rc;
}

sl_rc sl_new_passphrase_ask_for_file(const struct sl *sl, const struct sl_passphrase_from *from,
                                     struct sl_secret **ret, struct sl_err *err)
{
    if (sl_passphrase_is_noninteractive(from))
        return read_from_script(sl, from, ret, err);
    for (unsigned i = 0; i < SL_PASSPHRASE_TRIES; i++) {
        SL_AUTO_FREE(secret) *typed = NULL;

        SL_TRY(prompt_with_suggestion(sl, i > 0, &typed, err));
        if (!is_too_short(typed)) {
            *ret = SL_TAKE(typed);
            return SL_OK;
        }
    }
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("passphrase-weak"),
                      _("this passphrase is too weak: %s"), too_short_text());
}
