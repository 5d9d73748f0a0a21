/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The catalogue and the receipt of 2 TB leave enough of 128 MiB for the journal and the program.
 */
#include <string.h>

#include "base/os.h"
#include "check.h"
#include "receive/again.h"
#include "receive/receipt.h"

#define PARCELS           31250u
#define SHARDS_PER_PARCEL 16u
#define DROPPED           777u

static void add_received_parcel(struct sl_catalogue *c, uint32_t number)
{
    const struct sl_parcel_head head = {
        .number = number, .first = 1, .count = PARCELS, .since = 1
    };

    CHECK_EQ(sl_catalogue_add_parcel(c, &head, SHARDS_PER_PARCEL, NULL), SL_OK);
    struct sl_catalogue_parcel *p = &c->parcels[c->parcel_count - 1];
    for (p->ours = true; p->object_count < SHARDS_PER_PARCEL; p->object_count++) {
        struct sl_object name = { .kind = SL_OBJECT_SHARD };
        memcpy(name.name, &c->object_count, sizeof c->object_count);
        CHECK_EQ(sl_catalogue_find_or_add_object(c, &(struct sl_id){ 0 }, &name,
                                                 &p->objects[p->object_count], NULL),
                 SL_OK);
    }
}

static void receipt__of_two_terabytes_fits_into_memory(void)
{
    static const uint8_t production[SL_PRODUCTION_BYTES];
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_RECEIPT_BYTES_MAX);
    SL_AUTO_CLEAR(parcels_received) result = { 0 };
    SL_AUTO_CLEAR(catalogue) c = { 0 };

    sl_catalogue_init(&c);
    for (uint32_t number = 1; number <= PARCELS; number++)
        if (number != DROPPED)
            add_received_parcel(&c, number);
    CHECK_EQ(sl_receipt_encode(&c, production, &file, NULL), SL_OK);
    sl_catalogue_clear(&c);
    sl_catalogue_init(&c);
    CHECK_EQ(sl_receipt_decode(sl_buf_view(&file), production, &c, NULL), SL_OK);
    for (size_t i = 0; i < c.object_count; i++)
        c.objects[i].state = SL_CATALOGUE_VERIFIED;
    CHECK_EQ(sl_again_list_parcels_to_resend(&c, &result, NULL), SL_OK);
    CHECK(result.series_count == 1 && result.series[0].again_count == 1 &&
          result.series[0].again[0].first == DROPPED && result.series[0].again[0].last == DROPPED);

    const uint64_t peak_mib = sl_os_real()->peak_bytes(sl_os_real()->self) >> 20;
    printf("# %ju MiB\n", (uintmax_t)peak_mib);
    CHECK(peak_mib < 96);
}

int main(void)
{
    static const struct check_case cases[] = { CASE(receipt__of_two_terabytes_fits_into_memory) };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return 1;
    return check_run(cases, sizeof cases / sizeof *cases);
}
