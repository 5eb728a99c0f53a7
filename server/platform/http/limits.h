// Resource limits per connection and for all connections together (invariant S11). Tests shorten
// the times.
#pragma once

#include <chrono>

#include <QtGlobal>

namespace sb::http {

using Milliseconds = std::chrono::milliseconds;

struct Limits
{
    qsizetype headBytes = 32 * 1024;
    qsizetype targetBytes = 8 * 1024;
    int headers = 100;
    int connections = 1000;
    /// TLS handshakes in progress. One more closes the oldest.
    int handshakes = 400;
    Milliseconds handshake{10'000};
    /// Larger bodies, and requests with `Expect: 100-continue`, need a valid credential first. The
    /// limits below count larger bodies only. The connection limit bounds the memory for the
    /// others.
    qint64 uncheckedBodyBytes = 64 * 1024;
    /// Limits for all connections together, 64 MiB in total. See BodyBudget.
    qint64 userBodyBytes = 16LL * 1024 * 1024;
    qint64 agentBodyBytes = 8LL * 1024 * 1024;
    qint64 reportBodyBytes = 8LL * 1024 * 1024;
    /// For reports larger than half of `reportBodyBytes`.
    qint64 largeReportBodyBytes = 32LL * 1024 * 1024;
    /// A large body that finds no room within this time is refused.
    Milliseconds bodyRoom{8'000};
    Milliseconds head{10'000};
    /// From this age on, a body must have arrived at `bodyBytesPerSecond` on average.
    Milliseconds bodyGrace{10'000};
    qint64 bodyBytesPerSecond = 64 * 1024;
    Milliseconds writeStall{15'000};
    Milliseconds idle{75'000};
    /// A proxy answers 502 if the server closes a connection just as it is reused. So the proxy
    /// must close first. Google's load balancer does so after 600 s.
    Milliseconds idleBehindProxy{620'000};
    /// A refused connection is still read for this long, so that a TCP reset does not destroy the
    /// response.
    Milliseconds linger{2'000};
    /// Many clients send their whole body before they read. While a client keeps the pace of a body
    /// and pauses for at most `bodyGrace`, it is read up to these limits. The time is that of the
    /// largest body at `bodyBytesPerSecond`.
    Milliseconds maxLinger{512'000};
    qint64 lingerBytes = 64LL * 1024 * 1024;
    /// Interval between deadline checks.
    Milliseconds sweep{500};
};

} // namespace sb::http
