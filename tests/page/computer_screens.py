# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of "Test this computer", for the tests that play it."""


def begin_test(user, disk, card=None):
    user.click("test-computer")
    user.at("test-disk")
    user.drop([disk])
    user.at("test-card")
    if card:
        user.list_folder(card)
    else:
        user.click("no-card")


def advice(user):
    """What the result says to change."""
    user.at("test-result")
    return (user.attribute("#advice", "data-change") or "").split()


def finish_test(user, while_unplugged):
    """`while_unplugged` returns a context in which the disk is out."""
    user.at("test-pull")
    with while_unplugged():
        user.at("test-return")
    return advice(user)


def report(user):
    return user.run("part('test-report').value")
