// Addresses that a program may connect to.
#pragma once

#include <utility>
#include <vector>

#include <QHostAddress>

namespace sb::outbound {

/// Address and prefix length.
using Network = std::pair<QHostAddress, int>;

/// The default rules are meant for hosts that users configure through the API.
struct NetworkRules
{
    /// Non-public networks that the operator allows (SB_OUTBOUND_ALLOW).
    std::vector<Network> allowed = {};

    /// Returns false for loopback, private, link-local, multicast and reserved addresses, unless
    /// `allowed` contains them. This includes IPv4 addresses that are embedded in IPv6.
    [[nodiscard]] bool mayReach(const QHostAddress &address) const;
};

/// Allows every address. For hosts from the program's own settings, which the operator controls.
[[nodiscard]] NetworkRules everyNetwork();

/// Returns false for loopback, private, link-local, multicast and reserved addresses.
[[nodiscard]] bool isPublicAddress(const QHostAddress &address);

/// True if the address, or an IPv4 address that is embedded in it, is in one of the networks.
[[nodiscard]] bool isInNetworks(const QHostAddress &address, const std::vector<Network> &networks);

} // namespace sb::outbound
