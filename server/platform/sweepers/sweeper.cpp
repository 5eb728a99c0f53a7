#include "server/platform/sweepers/sweeper.h"

namespace sb::sweepers {

namespace {

class FunctionSweeper final : public Sweeper
{
public:
    FunctionSweeper(QString name, std::chrono::milliseconds interval, std::function<Swept()> sweep,
                    bool isShared)
        : m_name(std::move(name)), m_interval(interval), m_sweep(std::move(sweep)),
          m_isShared(isShared)
    {}

    [[nodiscard]] QString name() const override { return m_name; }

    [[nodiscard]] std::chrono::milliseconds interval() const override { return m_interval; }

    [[nodiscard]] bool isShared() const override { return m_isShared; }

    [[nodiscard]] Swept sweep() override { return m_sweep(); }

private:
    QString m_name;
    std::chrono::milliseconds m_interval;
    std::function<Swept()> m_sweep;
    bool m_isShared;
};

} // namespace

void Sweepers::add(const QString &name, std::chrono::milliseconds interval,
                   std::function<Swept()> sweep)
{
    list.push_back(std::make_unique<FunctionSweeper>(name, interval, std::move(sweep), false));
}

void Sweepers::addShared(const QString &name, std::chrono::milliseconds interval,
                         std::function<Swept()> sweep)
{
    list.push_back(std::make_unique<FunctionSweeper>(name, interval, std::move(sweep), true));
}

void Sweepers::addBatches(const QString &name, std::chrono::milliseconds interval,
                          std::function<int(const domain::CallContext &system, int max)> work)
{
    add(name, interval, [batch = std::move(work)] {
        constexpr int batchSize = 100;
        const int done = batch(systemCall(), batchSize);
        return Swept{.changed = done, .more = done == batchSize};
    });
}

domain::CallContext systemCall()
{
    return {.actor = {.kind = domain::IdentityKind::System},
            .correlationId = QUuid::createUuid(),
            .id = QUuid::createUuid()};
}

} // namespace sb::sweepers
