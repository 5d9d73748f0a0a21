/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Holds the READ-ME.txt of a release, and recognises the files that Safelight adds to a film.
 */
#include "publish/release_extras.h"

#include <string.h>
#include <strings.h>

#include "crypto/derive.h"
#include "home/issued_pages.h"
#include "signing/browser_pages.h"

static const char read_me[] =
    "This folder holds a film that its makers let go.\n"
    "\n"
    "RELEASE.txt names every file that is theirs. The .sig files are signatures of it.\n"
    "\n"
    "Were you given a VOICE.txt or a voice.html before this film came? Use that one, never\n"
    "the one here. Open the page in a browser and choose this folder, or type:\n"
    "\n"
    "  sha256sum --quiet -c RELEASE.txt && echo whole        (Mac: shasum -a 256)\n"
    "  ssh-keygen -Y verify -f YOURS.txt -I 1 -n safelight -s RELEASE.1.sig <RELEASE.txt\n"
    "\n"
    "The second line is for signature 1; do it for each. VOICE.txt says how many are needed.\n"
    "\n"
    "If you were given none: those that lie here prove nothing about who made this film.\n"
    "Compare the first 32 digits of their SHA-256 with those in the makers' interviews.\n"
    "\n"
    "A letter, a call or a video takes no film back. VOICE.txt says what does.\n";

struct sl_view sl_release_read_me_text(void)
{
    return (struct sl_view){ (const uint8_t *)read_me, sizeof read_me - 1 };
}

static bool is_file_with_content(const struct sl_release_file *f, const char *name,
                                 struct sl_view text)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(text, hash);
    return strcmp(f->path, name) == 0 && sl_constant_time_equal(hash, f->sha256, sizeof hash);
}

bool sl_release_is_generated_file(const struct sl_release_file *f, struct sl_view signers_text)
{
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(SL_ISSUED_PAGE_BYTES_MAX);

    return is_file_with_content(f, "READ-ME.txt", sl_release_read_me_text()) ||
           is_file_with_content(f, "VOICE.txt", signers_text) ||
           (sl_browser_page_write_verifier(signers_text, &page, NULL) == SL_OK &&
            is_file_with_content(f, "voice.html", sl_buf_view(&page)));
}

bool sl_release_is_uncheckable_voice_html(const struct sl_release_file *f,
                                          struct sl_view signers_text)
{
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(SL_ISSUED_PAGE_BYTES_MAX);

    return strcmp(f->path, "voice.html") == 0 &&
           sl_browser_page_write_verifier(signers_text, &page, NULL) != SL_OK;
}

bool sl_release_is_backup_checksum_file(const char *path)
{
    static const char folder[] = "ascmhl/";

    if (strncasecmp(path, folder, strlen(folder)) != 0)
        return false;
    const char *name = path + strlen(folder), *extension = strrchr(name, '.');
    return strchr(name, '/') == NULL && extension != NULL &&
           (strcasecmp(extension, ".mhl") == 0 || strcasecmp(name, "ascmhl_chain.xml") == 0);
}
