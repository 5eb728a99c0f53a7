// Strictly validates chunked encoding (RFC 9112, section 7.1) as the bytes arrive. Qt's server
// decodes it too, but would run a request even if its encoding is malformed. Chunk extensions are
// ignored, and trailers are rejected.
#pragma once

#include <optional>

#include <QByteArray>

namespace sb::http {

class ChunkCheck
{
public:
    /// Returns the number of bytes that belong to the body, or -1 if they are malformed.
    [[nodiscard]] qsizetype read(QByteArrayView bytes);
    /// Returns the size of the decoded body, or nullopt if the body is not complete yet.
    [[nodiscard]] std::optional<qint64> bodySize() const;

private:
    enum class Line { Size, EndOfData, EndOfBody, None };
    [[nodiscard]] bool takeLine();

    Line m_next = Line::Size;
    QByteArray m_line;
    /// Bytes of the current chunk that have not arrived yet.
    qint64 m_left = 0;
    qint64 m_bodySize = 0;
};

} // namespace sb::http
