#pragma once

namespace sb::http {

/// The queue that a request runs in. This determines which requests are rejected under load.
enum class WorkerPool {
    /// Runs on the event loop. Must never access the database.
    Loop,
    Normal,
    /// Agents' work in flight. Has a reserved share of the queue and never gets a 429.
    Reserved,
    /// Agents polling for work or sending heartbeats. User calls take priority, but can't starve
    /// these.
    Asking,
    /// Password hashing, two calls at a time.
    Password,
    /// Waits for the identity provider. Must never access the database, because these workers don't
    /// count toward DATABASE_MAX_CONNS.
    IdentityProvider,
    /// Pieces of streamed responses, and probes. Never waits behind other calls.
    Stream,
};

} // namespace sb::http
