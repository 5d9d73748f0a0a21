/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Addresses as providers and other programs show them: understood, or answered with the right one.
 */
#include <stdio.h>
#include <string.h>

#include "check.h"
#include "format/setup.h"
#include "keeper/keeper.h"

static sl_rc read_it(const char *place, struct sl_keeper_info *k, struct sl_err *err)
{
    char spec[SL_KEEPER_URL_MAX + 16];
    const struct sl_keeper_kind *kind = NULL;

    *k = (struct sl_keeper_info){ 0 };
    (void)snprintf(spec, sizeof spec, "k=%s", place);
    sl_rc rc = sl_keeper_parse_spec(spec, k, err);
    return rc == SL_OK ? sl_keeper_kind_of(k->url, &kind, err) : rc;
}

static void spec__understands_what_means_one_thing(void)
{
    static const struct {
        const char *given, *taken;
    } rows[] = {
        { "https://cloud.example/remote.php/dav/files/film/night,device=x",
          "davs://cloud.example/remote.php/dav/files/film/night" },
        { "HTTPS://film@box.example:8443/dav", "davs://film@box.example:8443/dav" },
        { "http://127.0.0.1:80/webdav/film", "dav://127.0.0.1:80/webdav/film" },
        { "webdavs://box.example/film", "davs://box.example/film" },
        { "webdav://box.example/film", "dav://box.example/film" },
        { "ssh://film@box.example:23/film", "sftp://film@box.example:23/film" },
        { "sftp:film@box.example:/srv/film", "sftp://film@box.example/srv/film" },
        { "film@box.example:/srv/film", "sftp://film@box.example/srv/film" },
        { "sftp://film@box.example/srv/a:/b", "sftp://film@box.example/srv/a:/b" },
        { "s3://s3.example/bucket", "s3://s3.example/bucket" },
        { "/mnt/attic:/film@home", "/mnt/attic:/film@home" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_keeper_info k;
        struct sl_err err = { 0 };
        CHECK_EQ(read_it(rows[i].given, &k, &err), SL_OK);
        if (strcmp(k.url, rows[i].taken) != 0)
            printf("# %s: %s %s\n", rows[i].given, k.url, err.text);
        CHECK(strcmp(k.url, rows[i].taken) == 0);
    }
}

static void spec__answers_with_the_right_spelling(void)
{
    static const struct {
        const char *given, *says;
    } rows[] = {
        { "https://s3.example.com/film", "davs://s3.example.com/film\n" },
        { "https://s3.example.com/film", "s3://s3.example.com/BUCKET" },
        { "nas:/volume1/film", "sftp://ACCOUNT@nas/volume1/film" },
        { "sftp:nas:/volume1/film", "sftp://ACCOUNT@nas/volume1/film" },
        { "ftp://host/film", "davs://, sftp://, s3:// or keep://" },
        { "film", "an absolute path, such as /mnt/attic" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_keeper_info k;
        struct sl_err err = { 0 };
        CHECK_EQ(read_it(rows[i].given, &k, &err), SL_E_USAGE);
        if (strstr(err.text, rows[i].says) == NULL)
            printf("# %s: %s\n", rows[i].given, err.text);
        CHECK(strstr(err.text, rows[i].says) != NULL);
    }
}

static void spec__shows_no_password_that_stands_in_an_address(void)
{
    static const char *const given[] = {
        "https://film:secret@s3.example.com/film",
        "https://film:secret@cloud.example/dav",
        "webdavs://film:secret@cloud.example/film",
        "film:secret@host:/film",
        "sftp:film:secret@host:/film",
    };

    for (size_t i = 0; i < sizeof given / sizeof *given; i++) {
        struct sl_keeper_info k;
        struct sl_err err = { 0 };
        CHECK_EQ(read_it(given[i], &k, &err), SL_E_USAGE);
        CHECK(strstr(err.text, "secret") == NULL);
    }
}

/* A server's new key is said alone: what one loss takes, and how long it locks, is as before. */
static void labels__stay_where_another_is_said(void)
{
    struct sl_keeper_info k = { .labels = "host-key=SHA256:new" };
    struct sl_err err = { 0 };

    CHECK_EQ(sl_keeper_inherit_labels_except_trust(
                 &k, "device=nas,operator=Ana,host-key=SHA256:old,tls=no", &err),
             SL_OK);
    CHECK(strcmp(k.labels, "host-key=SHA256:new,operator=Ana,device=nas") == 0);
    CHECK_EQ(sl_keeper_inherit_labels_except_trust(&k, "device=nas,operator=Eva,lock-days=9", &err),
             SL_OK);
    CHECK(strcmp(k.labels, "host-key=SHA256:new,operator=Ana,device=nas,lock-days=9") == 0);
    (void)snprintf(k.labels, sizeof k.labels, "device=%0*d", (int)sizeof k.labels - 8, 0);
    CHECK_EQ(sl_keeper_inherit_labels_except_trust(&k, "country=FR", &err), SL_E_USAGE);
}

static void spec__shows_no_password_when_it_is_malformed(void)
{
    static const char *const specs[] = {
        "davs://film:hunter2@box.example/dav",
        "davs://film:hunter2@box.example/dav,device=x",
        "k=davs://film:hunter2@box.example/dav\n",
    };

    for (size_t i = 0; i < sizeof specs / sizeof *specs; i++) {
        struct sl_keeper_info k = { 0 };
        struct sl_err err = { 0 };
        CHECK_EQ(sl_keeper_parse_spec(specs[i], &k, &err), SL_E_USAGE);
        CHECK(strstr(err.text, "hunter2") == NULL);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(spec__understands_what_means_one_thing),
        CASE(spec__answers_with_the_right_spelling),
        CASE(spec__shows_no_password_that_stands_in_an_address),
        CASE(spec__shows_no_password_when_it_is_malformed),
        CASE(labels__stay_where_another_is_said),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
