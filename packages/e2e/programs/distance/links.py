"""Connects network namespaces by slow links, in user space: many kernels lack netem, and Node.js cannot open TUN.

Arguments: delay in one direction in ms, share of lost packets, bits per second, and the namespaces. Namespace i,
counted from 1, gets the device `far` with the address 10.78.0.i. Prints a line when ready, and ends with its input.
A line of input with three numbers replaces the delay, the loss and the rate.
"""
import fcntl
import heapq
import os
import random
import select
import struct
import subprocess
import sys
import time

TUNSETIFF = 0x400454CA
TUN_WITHOUT_HEADER = 0x1001
# A link drops packets that would wait longer, in seconds.
QUEUE_MAX = 0.1


def terms_of(words):
    return float(words[0]) / 1000, float(words[1]), float(words[2])


delay, loss, rate = terms_of(sys.argv[1:4])


def open_device(number, space):
    device = os.open('/dev/net/tun', os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(device, TUNSETIFF, struct.pack('16sH', b'far', TUN_WITHOUT_HEADER))
    for command in (
        ['link', 'set', 'far', 'netns', space],
        ['-n', space, 'addr', 'add', f'10.78.0.{number}/24', 'dev', 'far'],
        ['-n', space, 'link', 'set', 'far', 'txqueuelen', '5000', 'up'],
    ):
        subprocess.run(['ip', *command], check=True)
    return device


class Link:
    """One direction between a node and the network."""

    free_at = 0.0

    def leaves_at(self, now, packet):
        """None when the queue is full."""
        if self.free_at - now > QUEUE_MAX:
            return None
        self.free_at = max(self.free_at, now) + 8 * len(packet) / rate
        return self.free_at


devices = {number: open_device(number, space) for number, space in enumerate(sys.argv[4:], 1)}
uplinks = {device: Link() for device in devices.values()}
downlinks = {device: Link() for device in devices.values()}
# Both are heaps of (time, packet, target).
travelling, arriving = [], []


def take_packets(source, now):
    while True:
        try:
            packet = os.read(source, 2048)
        except BlockingIOError:
            return
        target = devices.get(packet[19]) if packet[0] >> 4 == 4 else None
        left = uplinks[source].leaves_at(now, packet)
        if target is not None and left is not None and random.random() >= loss:
            heapq.heappush(travelling, (left + delay, packet, target))


def deliver_packets(now):
    while travelling and travelling[0][0] <= now:
        at, packet, target = heapq.heappop(travelling)
        left = downlinks[target].leaves_at(at, packet)
        if left is not None:
            heapq.heappush(arriving, (left, packet, target))
    while arriving and arriving[0][0] <= now:
        _, packet, target = heapq.heappop(arriving)
        os.write(target, packet)


poll = select.epoll()
for source in (sys.stdin.fileno(), *uplinks):
    poll.register(source, select.EPOLLIN)
print('ready', flush=True)
while True:
    due = [queue[0][0] for queue in (travelling, arriving) if queue]
    for source, _ in poll.poll(max(0, min(due) - time.monotonic()) if due else -1):
        if source != sys.stdin.fileno():
            take_packets(source, time.monotonic())
        elif words := os.read(source, 4096).split():
            delay, loss, rate = terms_of(words[-3:])
        else:
            sys.exit()
    deliver_packets(time.monotonic())
