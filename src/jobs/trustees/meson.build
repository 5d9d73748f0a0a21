# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'acks.c',
  'alive.c',
  'askers.c',
  'lockers.c',
  'opening.c',
  'opening_answers.c',
  'opening_drawer.c',
  'order_checks.c',
  'order_handing.c',
  'order_inherit.c',
  'order_settle.c',
  'order_trustees.c',
  'orders.c',
  'request_subject.c',
  'trustee_said.c',
  'trustee_vigil.c',
)
