#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make buckets: s3_bucket.py ENDPOINT ACCESSFILE NAME[:lock]... Waits up to half a minute for the
store to answer."""
import sys
import time

import boto3
import botocore.config
import botocore.exceptions

TRIES, WAIT_S = 150, 0.2


def client(endpoint, access):
    with open(access, encoding="ascii") as f:
        words = dict(line.rstrip("\n").split("=", 1) for line in f)
    config = botocore.config.Config(
        s3={"addressing_style": "path"}, retries={"max_attempts": 0}, proxies={}
    )
    return boto3.client(
        "s3",
        endpoint_url=endpoint,
        region_name="us-east-1",
        aws_access_key_id=words["access-key"],
        aws_secret_access_key=words["secret-key"],
        config=config,
    )


def make(s3, name, lock):
    for left in reversed(range(TRIES)):
        try:
            s3.create_bucket(Bucket=name, ObjectLockEnabledForBucket=lock)
            return
        except (botocore.exceptions.EndpointConnectionError, botocore.exceptions.ClientError):
            if left == 0:
                raise
            time.sleep(WAIT_S)


def main():
    s3 = client(sys.argv[1], sys.argv[2])
    for bucket in sys.argv[3:]:
        name, _, word = bucket.partition(":")
        make(s3, name, word == "lock")


if __name__ == "__main__":
    main()
