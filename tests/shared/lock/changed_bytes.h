// Seeded changes of a text, for property tests of parsers.
#pragma once

#include "tests/support/seeded_generator.h"

#include <QByteArray>
#include <QRandomGenerator>

namespace sb::test {

/// Replaces, drops or repeats some bytes.
inline QByteArray withChange(QByteArray bytes, QRandomGenerator &random)
{
    const qsizetype at = random.bounded(bytes.size());
    const qsizetype count = 1 + random.bounded(40);
    switch (random.bounded(4)) {
    case 0:
        return bytes.replace(at, 1, QByteArray(1, static_cast<char>(random.bounded(256))));
    case 1:
        return bytes.remove(at, count);
    case 2:
        return bytes.insert(at, bytes.mid(random.bounded(bytes.size()), count));
    default:
        return bytes.insert(at, " \n:0A"[random.bounded(5)]);
    }
}

} // namespace sb::test
