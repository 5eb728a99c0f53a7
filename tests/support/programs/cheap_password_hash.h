// For tests that only need a login. The real cost of Argon2id would take a good part of their time.
#pragma once

#include <QByteArray>

namespace sb::test {

/// Uses the lowest cost. The hash contains its cost, so the server verifies it like any other.
QByteArray cheapPasswordHash(const QByteArray &password);

} // namespace sb::test
