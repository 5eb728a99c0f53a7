#include "tests/support/broker/seen_responses.h"

#include <fstream>
#include <set>

namespace sb::test {

namespace {

class SeenAnswers
{
public:
    SeenAnswers() = default;
    SeenAnswers(const SeenAnswers &) = delete;
    SeenAnswers &operator=(const SeenAnswers &) = delete;

    /// Writes the file only at a normal end, because a crashed program has not seen all its
    /// answers.
    ~SeenAnswers()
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
    QByteArray m_path = qgetenv("SB_SEEN_ANSWERS");
    std::set<QByteArray> m_names;
};

} // namespace

QByteArray answerName(const QByteArray &method, const QByteArray &path, int status,
                      const QString &code)
{
    return (method + ' ' + path + ' ' + QByteArray::number(status) + ' ' + code.toLatin1())
        .trimmed();
}

void noteAnswer(const QByteArray &name)
{
    static SeenAnswers seen;
    seen.add(name);
}

} // namespace sb::test
