"""A payment service, written from docs/reference/service-contract.md: Python's standard library and one Kafka client.

It takes payments for orders and says so by events. The bank knows only euros, and declines more than 1,000.

To run it, install requirements.txt and set the variables of its Deployment. PAYMENTS_FILE stands for a database: put it on a disk that
outlives the pod. `node tests/run.js e2e kafka/contract` runs it with a real Kafka.
"""

import json
import os
import signal
import sqlite3
import threading
import time
import uuid
from collections import Counter
from datetime import datetime, timezone
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata
from kafka.errors import CommitFailedError, KafkaError

SERVICE = os.environ["KAFKA_USERNAME"]
EVENTS = json.loads(os.environ["OMEGA_EVENTS"])
CONNECTION = {
    "bootstrap_servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(","),
    "security_protocol": os.environ["KAFKA_SECURITY_PROTOCOL"],
    "sasl_mechanism": os.environ["KAFKA_SASL_MECHANISM"],
    "sasl_plain_username": SERVICE,
    "sasl_plain_password": os.environ["KAFKA_PASSWORD"],
    "ssl_cafile": os.environ.get("KAFKA_SSL_CA_LOCATION"),
    "client_id": SERVICE,
}
DECLINED_FROM = 100_000

stopping = threading.Event()
started = threading.Event()
answers: Counter = Counter()


class InvalidEvent(Exception):
    """An event that no repetition makes valid."""


def covers(pattern: str, event_type: str) -> bool:
    return pattern == event_type or (pattern.endswith(".*") and event_type.startswith(pattern[:-1]))


def parse(value: bytes) -> dict:
    """Checks what this service reads of an event."""
    try:
        event = json.loads(value)
        uuid.UUID(event["id"])
        for field in ("type", "correlationId"):
            if not isinstance(event[field], str):
                raise TypeError(f"{field} is no text")
        if not isinstance(event["data"], dict) or not isinstance(event["metadata"], dict):
            raise TypeError("data and metadata must be objects")
        return event
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise InvalidEvent(f"is no envelope: {error!r}") from error


def order_in(event: dict) -> tuple[str, int, str]:
    """The order's id, the amount in cents and the currency."""
    try:
        data = event["data"]
        order, amount, currency = data["id"], data["total"]["amountMinor"], data["total"]["currency"]
    except (KeyError, TypeError) as error:
        raise InvalidEvent(f"has other data than {event['type']}: {error!r}") from error
    if not isinstance(order, str) or not isinstance(amount, int) or not isinstance(currency, str):
        raise InvalidEvent(f"has other data than {event['type']}")
    return order, amount, currency


class Payments:
    """Each event has one effect, and the same answer every time."""

    def __init__(self, producer: KafkaProducer) -> None:
        self.producer = producer
        self.database = sqlite3.connect(os.environ.get("PAYMENTS_FILE", "/tmp/payments.db"))
        self.database.execute("CREATE TABLE IF NOT EXISTS payments (event TEXT PRIMARY KEY, orderId TEXT, cents INTEGER)")

    def handle(self, event: dict) -> None:
        order, cents, currency = order_in(event)
        if currency != "EUR":
            raise ValueError(f"the bank takes no {currency}")
        if cents > DECLINED_FROM:
            self.answer(event, "payment.failed", order, {"orderId": order, "reason": "card_declined"})
            return
        with self.database:
            self.database.execute("INSERT OR IGNORE INTO payments VALUES (?, ?, ?)", (event["id"], order, cents))
        amount = {"amountMinor": cents, "currency": currency}
        self.answer(event, "payment.completed", order, {"paymentId": event["id"], "orderId": order, "amount": amount})

    def answer(self, cause: dict, event_type: str, key: str, data: dict) -> None:
        event = {
            "id": str(uuid.uuid5(uuid.UUID(cause["id"]), event_type)),
            "type": event_type,
            "version": 1,
            "timestamp": datetime.now(timezone.utc).isoformat(),
            "source": SERVICE,
            "correlationId": cause["correlationId"],
            "causationId": cause["id"],
            "data": data,
            "metadata": cause["metadata"],
        }
        topic = next(topic for pattern, topic in EVENTS["publishes"].items() if covers(pattern, event_type))
        self.producer.send(topic, key=key.encode(), value=json.dumps(event).encode()).get(timeout=60)
        answers[event_type] += 1


class Subscription:
    """Reads one subscription with its retry topics."""

    def __init__(self, subscription: dict, producer: KafkaProducer, handle) -> None:
        self.subscription = subscription
        self.producer = producer
        self.handle = handle
        self.topics = [subscription["topic"], *(retry["topic"] for retry in subscription["retryTopics"])]
        self.paused: dict = {}

    def read(self) -> None:
        consumer = KafkaConsumer(
            *self.topics,
            group_id=self.subscription["group"],
            auto_offset_reset="earliest",
            enable_auto_commit=False,
            **CONNECTION,
        )
        while not stopping.is_set():
            for partition, until in list(self.paused.items()):
                if until <= time.time():
                    del self.paused[partition]
                    if partition in consumer.assignment():
                        consumer.resume(partition)
            for partition, records in consumer.poll(timeout_ms=200, max_records=20).items():
                self.handle_all(consumer, partition, records)
            started.set()
        consumer.close()

    def handle_all(self, consumer: KafkaConsumer, partition, records: list) -> None:
        for record in records:
            until = self.not_before(record)
            if until > time.time():
                consumer.seek(partition, record.offset)
                consumer.pause(partition)
                self.paused[partition] = until
                return
            self.process(record)
            try:
                consumer.commit({partition: OffsetAndMetadata(record.offset + 1)})
            except CommitFailedError:
                # Another replica has the partition now, and gets the event again.
                return

    def not_before(self, record) -> float:
        if record.topic == self.subscription["topic"]:
            return 0
        return int(dict(record.headers).get("omega-not-before", b"0")) / 1000

    def process(self, record) -> None:
        if record.value is None:
            return
        try:
            event = parse(record.value)
            if any(covers(pattern, event["type"]) for pattern in self.subscription["types"]):
                self.handle(event)
        except InvalidEvent as error:
            self.forward(record, self.subscription["deadLetterTopic"], error, {"omega-reason": "invalid-event"})
        except KafkaError:
            # Without brokers nothing can be sent on either: the process ends, and the event comes again.
            raise
        except Exception as error:  # pylint: disable=broad-except
            self.retry(record, error)

    def retry(self, record, error: Exception) -> None:
        failed = self.topics.index(record.topic)
        headers = {"omega-attempt": str(failed + 1)}
        if failed < len(self.subscription["retryTopics"]):
            following = self.subscription["retryTopics"][failed]
            not_before = int(time.time() * 1000) + following["delayMilliseconds"]
            self.forward(record, following["topic"], error, {**headers, "omega-not-before": str(not_before)})
        else:
            topic = self.subscription["deadLetterTopic"]
            self.forward(record, topic, error, {**headers, "omega-reason": "attempts-exhausted"})

    def forward(self, record, topic: str, error: Exception, headers: dict) -> None:
        before = dict(record.headers)
        first = record.topic == self.subscription["topic"]
        origin = f"{record.topic}/{record.partition}/{record.offset}".encode() if first else before.get("omega-origin", b"")
        kept = [(name, value) for name, value in record.headers if not name.startswith("omega-")]
        own = {"omega-origin": origin, "omega-error": f"{type(error).__name__}: {error}"[:1000].encode()}
        added = {name: value.encode() for name, value in headers.items()}
        all_headers = [*kept, *own.items(), *added.items()]
        self.producer.send(topic, key=record.key, value=record.value, headers=all_headers).get(timeout=60)


class Health(BaseHTTPRequestHandler):
    """Answers probes, and Prometheus."""

    def do_GET(self) -> None:  # pylint: disable=invalid-name
        healthy = {
            "/health/startup": started.is_set(),
            "/health/ready": started.is_set() and not stopping.is_set(),
            "/health/live": True,
            "/metrics": True,
        }
        if self.path not in healthy:
            self.send_error(404)
            return
        self.send_response(200 if healthy[self.path] else 503)
        self.end_headers()
        if self.path == "/metrics":
            lines = [f'payment_answers_total{{type="{name}"}} {count}\n' for name, count in answers.items()]
            self.wfile.write("".join(lines).encode())

    def log_message(self, format: str, *args) -> None:  # pylint: disable=redefined-builtin
        """Probes are no news."""


def main() -> None:
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: stopping.set())
    # In a container set HOST to 0.0.0.0.
    server = ThreadingHTTPServer((os.environ.get("HOST", "127.0.0.1"), int(os.environ.get("PORT", "8080"))), Health)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    producer = KafkaProducer(acks="all", enable_idempotence=True, **CONNECTION)
    payments = Payments(producer)
    [subscription] = EVENTS["subscriptions"]
    Subscription(subscription, producer, payments.handle).read()
    producer.close()
    server.shutdown()


if __name__ == "__main__":
    main()
