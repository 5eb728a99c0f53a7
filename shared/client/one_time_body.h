// A request body that Qt can read only once. Qt resends a request when a reused connection breaks,
// even though the server may already have processed it. This class prevents that, and leaves the
// decision to retry to the caller.
#pragma once

#include <QByteArray>
#include <QIODevice>

namespace sb::client {

class OneTimeBody final : public QIODevice
{
    Q_OBJECT

public:
    /// The destructor wipes `bytes` unless they are still shared.
    explicit OneTimeBody(QByteArray bytes);
    ~OneTimeBody() override;

    /// Always fails. Qt calls this before resending a request, so failing prevents the resend.
    bool reset() override { return false; }

    [[nodiscard]] qint64 size() const override { return m_bytes.size(); }

protected:
    qint64 readData(char *data, qint64 most) override;
    qint64 writeData(const char *data, qint64 size) override;

private:
    QByteArray m_bytes;
    qint64 m_read = 0;
};

} // namespace sb::client
