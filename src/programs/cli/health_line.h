/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports the health of a production, for `status` and `repair`.
 */
#pragma once

#include <safelight.h>

#include "cli/cli.h"

#define SL_CLI_HEALTH_BYTES 8192u

/* Returns the name of an enum sl_repair_obstacle in JSON. */
const char *sl_cli_repair_obstacle_json_name(int obstacle);
/* Formats the health level, its reason and the next step as one line, without a newline. The line
 * is truncated if `size` is too small. */
void sl_cli_health_format(const struct sl_cli *c, const struct sl_health *health,
                          const struct sl_health_detail *detail, char *ret, size_t size);
void sl_cli_health_print(struct sl_cli *c, const struct sl_health *health,
                         const struct sl_health_detail *detail);
/* Does the same while a received copy is connected, which may have what the keepers lack. */
void sl_cli_health_print_with_parcel_advice(struct sl_cli *c, const struct sl_health *health,
                                            const struct sl_health_detail *detail,
                                            bool has_enough_keepers);
/* Writes the key "health" into the open JSON object. */
void sl_cli_health_json(const struct sl_cli *c, struct sl_json_writer *writer,
                        const struct sl_health *health, const struct sl_health_detail *detail);
/* Writes the key "health" into the open JSON object of a roll. */
void sl_cli_health_roll_json(struct sl_json_writer *writer, const struct sl_roll_health *r,
                             unsigned keepers);
