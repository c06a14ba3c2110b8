# A blocked filter: all bits of a key lie in one word, so a lookup reads memory once.
WORDS = 48
WORD_BITS = 62

def on_start(node):
    node.words = [0] * WORDS

def mask(key):
    bits = 0
    for salt in "abcdef":
        bits |= 1 << hash(f"{salt}{key}") % WORD_BITS
    return bits

def request_add(node, request, key):
    node.words[hash(key) % WORDS] |= mask(key)
    reply(request)

def request_contains(node, request, key):
    reply(request, mask(key) & ~node.words[hash(key) % WORDS] == 0)
