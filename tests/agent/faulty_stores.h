// A store of each type that disturbs the agent at random, with faults, other writers or a lock.
#pragma once

#include <map>
#include <memory>
#include <random>
#include <vector>

#include <QJsonObject>
#include <QStringList>

namespace sb::test {

/// The key that another client writes.
inline const QString othersKey = QStringLiteral("others");

/// A store with random faults. Its functions run in the thread of its server, except `history`.
class FaultyStore
{
public:
    explicit FaultyStore(unsigned seed) : m_random(seed) {}

    FaultyStore(const FaultyStore &) = delete;
    FaultyStore &operator=(const FaultyStore &) = delete;
    virtual ~FaultyStore() = default;

    [[nodiscard]] virtual std::map<QString, QString> settings() const = 0;
    virtual void put(const QString &ref, const QJsonObject &secret) = 0;
    /// Returns all contents that clients could read, oldest first.
    [[nodiscard]] virtual std::vector<QJsonObject> history(const QString &ref) const = 0;

    /// Empty if the store keeps no earlier versions.
    [[nodiscard]] virtual QString version(const QString &) const { return {}; }

protected:
    /// True in `percent` of all calls.
    bool happens(int percent) { return static_cast<int>(m_random() % 100) < percent; }

    /// Changes a key that belongs to another client.
    void writeAsOther(const QString &ref)
    {
        QJsonObject secret = history(ref).back();
        secret[othersKey] = QString::number(++m_written);
        put(ref, secret);
    }

    std::mt19937 m_random;

private:
    int m_written = 0;
};

std::unique_ptr<FaultyStore> storeOf(const QString &provider, unsigned seed,
                                     const QStringList &refs);

} // namespace sb::test
