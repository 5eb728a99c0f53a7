#include "tests/support/broker/seen_responses.h"

#include <fstream>
#include <set>

namespace sb::test {

namespace {

class SeenResponses
{
public:
    SeenResponses() = default;
    SeenResponses(const SeenResponses &) = delete;
    SeenResponses &operator=(const SeenResponses &) = delete;

    /// Writes the file only at a normal end, because a crashed program has not seen all its
    /// answers.
    ~SeenResponses()
    {
        if (m_path.isEmpty())
            return;
        std::ofstream file(m_path.constData());
        for (const QByteArray &name : m_names)
            file << name.constData() << '\n';
    }

    void add(const QByteArray &name)
    {
        if (!m_path.isEmpty())
            m_names.insert(name);
    }

private:
    QByteArray m_path = qgetenv("SB_SEEN_RESPONSES");
    std::set<QByteArray> m_names;
};

} // namespace

QByteArray responseName(const QByteArray &method, const QByteArray &path, int status,
                        const QString &code)
{
    return (method + ' ' + path + ' ' + QByteArray::number(status) + ' ' + code.toLatin1())
        .trimmed();
}

void noteResponse(const QByteArray &name)
{
    static SeenResponses seen;
    seen.add(name);
}

} // namespace sb::test
