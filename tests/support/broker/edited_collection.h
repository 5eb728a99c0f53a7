// Calls the routes of an editable collection: POST to the collection, and GET, PUT and DELETE of
// its members.
#pragma once

#include "tests/support/broker/broker_fixture.h"
#include "tests/support/json_text.h"

namespace sb::test {

class EditedCollection
{
public:
    EditedCollection(BrokerFixture &fixture, QString path)
        : m_fixture(fixture), m_path(std::move(path))
    {}

    [[nodiscard]] QString pathOf(const QJsonObject &member) const
    {
        return m_path + u'/' + member.value(u"id").toString();
    }

    /// Creates a member as admin. An error ends the test.
    QJsonObject create(const QJsonObject &body)
    {
        const Reply reply = post(body);
        if (reply.status != 201)
            qFatal("create: %d %s", reply.status, reply.body.constData());
        return reply.object();
    }

    [[nodiscard]] Reply post(const QJsonObject &body)
    {
        return m_fixture.post(m_path, QStringLiteral("admin"), jsonText(body));
    }

    /// Sends the member to its own path.
    [[nodiscard]] Reply put(const QJsonObject &member, client::HttpHeaders headers = {})
    {
        return putTo(pathOf(member), member, std::move(headers));
    }

    [[nodiscard]] Reply putTo(const QString &path, const QJsonObject &body,
                              client::HttpHeaders headers = {})
    {
        return m_fixture.call("PUT", path, QStringLiteral("admin"), jsonText(body),
                              std::move(headers));
    }

    [[nodiscard]] Reply remove(const QJsonObject &member, client::HttpHeaders headers = {})
    {
        return m_fixture.call("DELETE", pathOf(member), QStringLiteral("admin"), {},
                              std::move(headers));
    }

    [[nodiscard]] QJsonObject read(const QJsonObject &member)
    {
        return m_fixture.get(pathOf(member), QStringLiteral("admin")).object();
    }

    [[nodiscard]] QJsonObject read(const QString &id)
    {
        return m_fixture.get(m_path + u'/' + id, QStringLiteral("admin")).object();
    }

private:
    BrokerFixture &m_fixture;
    QString m_path;
};

inline QJsonObject with(QJsonObject object, const QString &name, const QJsonValue &value)
{
    object.insert(name, value);
    return object;
}

inline QJsonObject without(QJsonObject object, const QString &name)
{
    object.remove(name);
    return object;
}

} // namespace sb::test
