#include "server/platform/common/address_block.h"

#include <algorithm>
#include <iterator>

#include <QHostAddress>

namespace sb::services {

using namespace Qt::StringLiterals;

QString addressBlock(const QString &address)
{
    const QHostAddress read(address);
    if (read.protocol() != QAbstractSocket::IPv6Protocol)
        return address;
    Q_IPV6ADDR bytes = read.toIPv6Address();
    std::fill(std::begin(bytes.c) + 8, std::end(bytes.c), quint8(0));
    return QHostAddress(bytes).toString() + u"/64"_s;
}

} // namespace sb::services
