// Resource limits, both per connection and across all connections (invariant S11). Tests use
// shorter timeouts.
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
    /// Maximum number of TLS handshakes in progress. Beyond that, the connection with the oldest
    /// handshake is closed.
    int handshakes = 400;
    Milliseconds handshake{10'000};
    /// Bodies larger than this, and requests with `Expect: 100-continue`, need a valid credential
    /// before the body is read. Only these larger bodies wait for room in the shares below.
    qint64 uncheckedBodyBytes = 64 * 1024;
    /// The shares of the memory budget that large bodies can use, 64 MiB in total. See BodyBudget.
    qint64 userBodyBytes = 16LL * 1024 * 1024;
    qint64 agentBodyBytes = 8LL * 1024 * 1024;
    qint64 reportBodyBytes = 8LL * 1024 * 1024;
    /// For reports larger than half of `reportBodyBytes`.
    qint64 largeReportBodyBytes = 32LL * 1024 * 1024;
    /// A large body is rejected if no room frees up for it within this time.
    Milliseconds bodyRoom{8'000};
    /// While the memory budget is exceeded, slow clients are disconnected until the rest of them
    /// hold no more than this.
    qint64 guaranteedConnectionBytes = 32LL * 1024 * 1024;
    Milliseconds head{10'000};
    /// After this grace period, a body must have arrived at an average rate of at least
    /// `bodyBytesPerSecond`.
    Milliseconds bodyGrace{10'000};
    qint64 bodyBytesPerSecond = 64 * 1024;
    Milliseconds writeStall{15'000};
    Milliseconds idle{75'000};
    /// Idle timeout behind a proxy. A proxy returns 502 if the server closes a connection just as
    /// the proxy reuses it, so the proxy must be the one to close first. Google's load balancer
    /// closes idle connections after 600 s.
    Milliseconds idleBehindProxy{620'000};
    /// After rejecting a request, the server keeps reading for this long so that a TCP reset
    /// doesn't destroy the response.
    Milliseconds linger{2'000};
    /// Many clients send their whole body before reading the response. The server keeps reading, up
    /// to these limits, as long as the client sustains `bodyBytesPerSecond` and never pauses for
    /// longer than `bodyGrace`. `maxLinger` is how long the largest body takes at that rate.
    Milliseconds maxLinger{512'000};
    qint64 lingerBytes = 64LL * 1024 * 1024;
    /// Interval between deadline checks.
    Milliseconds sweep{500};
};

} // namespace sb::http
