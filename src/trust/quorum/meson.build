sources = files('answer.c', 'block.c', 'deal.c', 'dealing.c', 'gathering.c', 'locker.c',
  'locker_text.c', 'order.c', 'post.c', 'proof.c', 'request.c', 'yes.c')
