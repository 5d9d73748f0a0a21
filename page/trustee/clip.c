/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts a clip that was encrypted to the person's contact file, for safelight.html. Decryption
 * is streamed: the script (clip.js) reads the file and collects the plaintext, and shows none of it
 * until page_clip_end() has confirmed that it is intact.
 */
#include <safelight/page.h>
#include <string.h>

#include "crypto/age_stream.h"
#include "crypto/armor.h"
#include "trustee/trustee.h"

static struct {
    struct sl_age_reader *reader;
    uint64_t file_bytes;
    bool armored, begun; /* the file is text; something of the clip came out */
    const char *wrong;   /* what it means when the next step fails */
} clip;

/* How long the payload is, at least: in armor 48 bytes take a line of 64 and its end. */
static uint64_t payload_bytes(size_t header)
{
    uint64_t sealed = clip.armored ? clip.file_bytes / 66 * 48 : clip.file_bytes;
    uint64_t before = header + SL_AGE_NONCE_BYTES;

    return sealed > before ? sealed - before : 0;
}

static sl_rc open_header(void *self, struct sl_view header, struct sl_age_key *key,
                         struct sl_err *err)
{
    bool locked = false;

    (void)self;
    SL_TRY(sl_age_header_wants_passphrase(header, &locked, err));
    if (locked || payload_bytes(header.len) > sl_age_payload_bytes(SL_PAGE_CLIP_MAX)) {
        clip.wrong = locked ? "clip-locked" : "clip-too-large";
        return SL_E_REFUSED;
    }
    sl_rc rc = sl_age_header_open(header, &at_work.me, 1, key, err);
    clip.wrong = rc == SL_E_REFUSED ? "clip-for-another" : "clip-changed";
    return rc;
}

void trustee_forget_clip(void)
{
    sl_age_reader_free(clip.reader);
    clip.reader = NULL;
}

/* Begin with a file of as many bytes as the number at place 0 says. */
PAGE_CALL(page_clip)
{
    static const struct sl_age_unlock unlock = { .open = open_header };

    trustee_forget_clip();
    clip.file_bytes = (uint64_t)trustee_number(0);
    clip.begun = false;
    clip.wrong = "not-clip";
    (void)trustee_right(sl_age_reader_new(&unlock, &clip.reader, NULL), "failed");
}

/* Invitations are sealed to the same key. Who takes one for a clip must not be led to save it open:
 * what the program writes begins with SL and a word, and a newline ends that within eight bytes. */
static bool is_ours(struct sl_view plain)
{
    return plain.len >= 8 && memcmp(plain.at, "SL", 2) == 0 &&
           (plain.at[7] == '\n' || (plain.at[6] == '\n' && plain.at[7] == 0));
}

static void tell(sl_rc rc, struct sl_view plain)
{
    if (rc == SL_OK && plain.len > 0 && !clip.begun) {
        clip.begun = true;
        if (is_ours(plain))
            return trustee_wrong("no-clip");
    }
    if (trustee_right(rc, clip.wrong))
        page_tell("plain", plain);
}

/* The file goes on with what is at place 0. Tells "plain": what can be read by now. */
PAGE_CALL(page_clip_put)
{
    struct sl_view in = page_given(0);
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(in.len + SL_AGE_STREAM_SLACK);

    if (!clip.begun)
        clip.armored = sl_armor_begins(in);
    sl_rc rc = sl_age_reader_put(clip.reader, in, &plain, NULL);
    tell(rc, sl_buf_view(&plain));
}

/* The file ends. Tells the rest; where nothing is wrong, all of it was whole. */
PAGE_CALL(page_clip_end)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_AGE_STREAM_SLACK);

    sl_rc rc = sl_age_reader_finish(clip.reader, &plain, NULL);
    tell(rc, sl_buf_view(&plain));
    trustee_forget_clip();
}
