#include "server/platform/http/chunk_check.h"

#include <algorithm>

#include <QByteArrayList>

namespace sb::http {

namespace {

/// Covers the chunk size and its extensions.
constexpr qsizetype maxLineLength = 256;
constexpr qsizetype maxSizeLength = 8;

} // namespace

bool ChunkCheck::takeLine()
{
    const QByteArray line = std::exchange(m_line, {});
    if (!line.endsWith("\r\n"))
        return false;
    if (m_next != Line::Size) {
        m_next = m_next == Line::EndOfData ? Line::Size : Line::None;
        return line.size() == 2;
    }
    const QByteArray size = line.chopped(2).split(';').first();
    const bool isHex = !size.isEmpty() && size.size() <= maxSizeLength &&
                       std::all_of(size.begin(), size.end(), [](char c) {
                           return QByteArrayView("0123456789abcdefABCDEF").contains(c);
                       });
    m_left = size.toLongLong(nullptr, 16);
    m_next = m_left > 0 ? Line::EndOfData : Line::EndOfBody;
    return isHex;
}

qsizetype ChunkCheck::read(QByteArrayView bytes)
{
    qsizetype at = 0;
    while (at < bytes.size() && m_next != Line::None) {
        if (m_left > 0) {
            const qsizetype data = std::min<qsizetype>(m_left, bytes.size() - at);
            m_left -= data;
            m_bodySize += data;
            at += data;
            continue;
        }
        m_line += bytes[at++];
        if (m_line.size() > maxLineLength || (m_line.endsWith('\n') && !takeLine()))
            return -1;
    }
    return at;
}

std::optional<qint64> ChunkCheck::bodySize() const
{
    return m_next == Line::None ? std::optional(m_bodySize) : std::nullopt;
}

} // namespace sb::http
