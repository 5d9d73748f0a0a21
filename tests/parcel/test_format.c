/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests the label and the tar headers of a parcel against docs/format/parcel.md.
 */
#include "base/hex.h"
#include "base/os.h"
#include "check.h"
#include "format/parcel.h"

#define KEEPER "10101010101010101010101010101010"
#define ENTRY  "s/e8/e8ba76ee36489aad92878c7cb3383006"
#define LIMIT  (4u << 20)

static const uint8_t ZEROS[SL_STORED_ENTRY_BYTES + SL_TAR_END_BYTES];
static struct sl_parcel_object objects[SL_PARCEL_OBJECTS_MAX];

static struct sl_parcel_label example_label(void)
{
    CHECK_EQ(sl_id_parse(sl_view_of(KEEPER), &objects[0].keeper, NULL), SL_OK);
    CHECK_EQ(sl_object_name_parse(sl_view_of(ENTRY), &objects[0].object, NULL), SL_OK);
    sl_sha256_of((struct sl_view){ ZEROS, SL_STORED_ENTRY_BYTES }, objects[0].sha256);
    return (struct sl_parcel_label){
        .head = { { { 0xf8, 0xbf, 0x0d, 0x37 } },
                  .number = 5,
                  .first = 4,
                  .count = 9,
                  .since = 1,
                  .twin = 4 },
        .objects = objects,
        .object_count = 1,
        .capacity = 1,
    };
}

static struct sl_buf encode(struct sl_parcel_label label)
{
    struct sl_buf bytes = sl_buf_upto(LIMIT);

    if (sl_parcel_label_encode(&label, &bytes, NULL) != SL_OK)
        abort();
    return bytes;
}

static sl_rc decode(struct sl_view bytes)
{
    SL_AUTO_CLEAR(parcel_label) label = { 0 };

    return sl_parcel_label_decode(bytes, &label, NULL);
}

static void encode__reproduces_the_worked_example(void)
{
    SL_AUTO_CLEAR(buf) file = encode(example_label());
    uint8_t header[SL_TAR_BLOCK], hash[SL_SHA256_BYTES];
    char digits[SL_HEX_LEN(SL_SHA256_BYTES) + 1] = "";

    CHECK_EQ(sl_parcel_object_header_encode(&objects[0], header, NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&file, (struct sl_view){ header, sizeof header }, NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&file, (struct sl_view){ ZEROS, sizeof ZEROS }, NULL), SL_OK);
    CHECK_EQ(file.len, 68096);
    CHECK_EQ(sl_parcel_file_bytes(1, 0), file.len);
    sl_sha256_of(sl_buf_view(&file), hash);
    sl_hex_encode((struct sl_view){ hash, sizeof hash }, digits);
    CHECK(strcmp(digits, "3964f7714f083369224779524363d1ce9fac673c69bfb0d4c71bc0ccd0c219df") == 0);
}

/* PARCEL-5 */
static void label__refuses_every_changed_byte_and_shorter_length(void)
{
    SL_AUTO_CLEAR(buf) bytes = encode(example_label());

    CHECK_EQ(decode(sl_buf_view(&bytes)), SL_OK);
    for (size_t i = 0; i < bytes.len; i++) {
        CHECK_EQ(decode((struct sl_view){ bytes.at, i }), SL_E_BROKEN);
        bytes.at[i] ^= 1;
        CHECK_EQ(decode(sl_buf_view(&bytes)), SL_E_BROKEN);
        CHECK_EQ(sl_parcel_identify(sl_buf_view(&bytes)), SL_PARCEL_FILE_PARCEL);
        bytes.at[i] ^= 1;
    }
}

/* Replaces one line of the example, and corrects the label's hash as a forger would. */
static sl_rc decode_with_line(const char *line)
{
    SL_AUTO_CLEAR(buf) bytes = encode(example_label());
    const struct sl_view replacement = sl_view_of(line);
    uint8_t *text = bytes.at + SL_TAR_BLOCK, hash[SL_SHA256_BYTES];
    uint8_t *old = memmem(text, SL_TAR_BLOCK, line, strlen("# twin"));
    char *check = strstr((char *)text, "# check ");

    if (old == NULL || check == NULL)
        abort();
    memcpy(old, replacement.at, replacement.len);
    sl_sha256_of((struct sl_view){ text, (size_t)((uint8_t *)check - text) }, hash);
    sl_hex_encode((struct sl_view){ hash, sizeof hash }, check + strlen("# check "));
    return decode(sl_buf_view(&bytes));
}

/* PARCEL-4 */
static void label__refuses_impossible_numbers_under_a_correct_hash(void)
{
    static const char *const lines[] = {
        "# since 0000000",  "# since 0000005",   "# first 0000006", "# count 0000004",
        "# count -000009",  "# twin 0000003",    "# twin 0000005",  "# twin 0000010",
        "# number 0000006", "# series 00000000",
    };

    CHECK_EQ(decode_with_line("# count 9999999"), SL_OK);
    CHECK_EQ(decode_with_line("# twin 0000000"), SL_OK);
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        CHECK_EQ(decode_with_line(lines[i]), SL_E_BROKEN);
}

static struct sl_buf tar_header(const char *path, uint64_t bytes)
{
    const struct sl_tar_entry entry = { .path = sl_view_of(path), .mode = 0600, .bytes = bytes };
    struct sl_buf header = sl_buf_upto(LIMIT);

    if (sl_tar_write_headers(&entry, &header, NULL) != SL_OK)
        abort();
    return header;
}

/* PARCEL-2 */
static void label__holds_the_largest_parcel_and_no_more(void)
{
    struct sl_parcel_label label = example_label();

    for (size_t i = 1; i < SL_PARCEL_OBJECTS_MAX; i++)
        objects[i] = objects[0];
    label.object_count = label.capacity = SL_PARCEL_OBJECTS_MAX;
    label.head.number = label.head.count = SL_PARCEL_NUMBER_MAX;
    SL_AUTO_CLEAR(buf) bytes = encode(label);
    CHECK_EQ(decode(sl_buf_view(&bytes)), SL_OK);
    objects[0].object.kind = SL_OBJECT_SHARD;
    CHECK_EQ(sl_parcel_label_encode(&label, &bytes, NULL), SL_E_USAGE);
    for (uint64_t rows = SL_PARCEL_OBJECTS_MAX; rows <= SL_PARCEL_OBJECTS_MAX + 1; rows++) {
        SL_AUTO_CLEAR(buf) header = tar_header("f8bf0d37-000005.sha256", 192 + 137 * rows);
        CHECK_EQ(sl_parcel_label_header_decode(sl_buf_view(&header), &label, NULL),
                 rows > SL_PARCEL_OBJECTS_MAX ? SL_E_BROKEN : SL_OK);
    }
}

static bool accepts_header(const char *path, uint64_t bytes, char type)
{
    SL_AUTO_CLEAR(buf) header = tar_header(path, bytes);
    struct sl_parcel_object object;
    char *checksum = (char *)header.at + 148, digits[24];

    header.at[156] = (uint8_t)type;
    (void)snprintf(digits, sizeof digits, "%06lo",
                   strtoul(checksum, NULL, 8) + (unsigned)(type - '0'));
    memcpy(checksum, digits, 6);
    return sl_parcel_object_header_decode(sl_buf_view(&header), &object, NULL) == SL_OK;
}

/* PARCEL-1 */
static void header__refuses_links_other_paths_and_other_sizes(void)
{
    CHECK(accepts_header(KEEPER "/" ENTRY, SL_STORED_ENTRY_BYTES, '0'));
    for (const char *type = "123456xL"; *type != '\0'; type++)
        CHECK(!accepts_header(KEEPER "/" ENTRY, SL_STORED_ENTRY_BYTES, *type));
    CHECK(!accepts_header(KEEPER "/" ENTRY, SL_SHARD_BYTES, '0'));
    CHECK(!accepts_header(KEEPER "/" ENTRY, 0, '0'));
    CHECK(!accepts_header("../" KEEPER "/" ENTRY, SL_STORED_ENTRY_BYTES, '0'));
    CHECK(!accepts_header("/" KEEPER "/" ENTRY, SL_STORED_ENTRY_BYTES, '0'));
    CHECK(!accepts_header(KEEPER "\\" ENTRY, SL_STORED_ENTRY_BYTES, '0'));
    CHECK(!accepts_header(KEEPER "/" ENTRY "/../../../../../x", SL_STORED_ENTRY_BYTES, '0'));
}

/* PARCEL-6 */
static void identify__distinguishes_the_files_of_a_download_folder(void)
{
    SL_AUTO_CLEAR(buf) bytes = encode(example_label());
    SL_AUTO_CLEAR(buf) other_tar = tar_header("notes.txt", 329);

    CHECK_EQ(sl_parcel_identify((struct sl_view){ bytes.at, SL_TAR_BLOCK }), SL_PARCEL_FILE_PARCEL);
    bytes.at[SL_TAR_BLOCK + strlen("# safelight parcel ")] = '2';
    CHECK_EQ(sl_parcel_identify(sl_buf_view(&bytes)), SL_PARCEL_FILE_NEWER);
    CHECK_EQ(sl_parcel_identify(sl_buf_view(&other_tar)), SL_PARCEL_FILE_OTHER);
    CHECK_EQ(sl_parcel_identify(sl_view_of("PK\3\4")), SL_PARCEL_FILE_ARCHIVE);
    CHECK_EQ(sl_parcel_identify(sl_view_of("")), SL_PARCEL_FILE_BLANK);
    CHECK_EQ(sl_parcel_identify((struct sl_view){ ZEROS, 1024 }), SL_PARCEL_FILE_BLANK);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(encode__reproduces_the_worked_example),
        CASE(label__refuses_every_changed_byte_and_shorter_length),
        CASE(label__refuses_impossible_numbers_under_a_correct_hash),
        CASE(label__holds_the_largest_parcel_and_no_more),
        CASE(header__refuses_links_other_paths_and_other_sizes),
        CASE(identify__distinguishes_the_files_of_a_download_folder),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
