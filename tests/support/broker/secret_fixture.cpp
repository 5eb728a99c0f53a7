#include "tests/support/broker/secret_fixture.h"

#include "tests/support/json_text.h"

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

QJsonValue bodyOrEnd(const Reply &reply)
{
    if (reply.status / 100 != 2)
        qFatal("refused: %d %s", reply.status, reply.body.constData());
    return reply.json();
}

QJsonObject withTarget(QJsonObject body, const QString &ref)
{
    body.insert(u"target_provider_type"_s, u"vault"_s);
    body.insert(u"target_secret_ref"_s, ref);
    body.insert(u"justification"_s, u"because"_s);
    return body;
}

} // namespace

QJsonObject SecretFixture::patchOf(const QString &ref, const QStringList &keys, QJsonObject more)
{
    QJsonObject values = more.value("key_values"_L1).toObject();
    for (const QString &key : keys)
        values.insert(key, u"v"_s);
    more.insert(u"key_values"_s, values);
    return withTarget(more, ref);
}

QJsonObject SecretFixture::readOf(const QString &ref, const QStringList &keys, QJsonObject more)
{
    more.insert(u"target_keys"_s, QJsonArray::fromStringList(keys));
    return withTarget(more, ref);
}

QJsonObject SecretFixture::inMount(const QString &mount)
{
    return {{u"target_provider_config"_s, QJsonObject{{u"kvMount"_s, mount}}}};
}

QJsonObject SecretFixture::removing(const QString &key)
{
    return {{u"key_values"_s, QJsonObject{{key, QJsonObject{{u"remove"_s, true}}}}}};
}

Reply SecretFixture::trySubmit(const QJsonObject &body, const QString &who)
{
    return send("POST", body.contains("target_keys"_L1) ? u"/requests/read"_s : u"/requests"_s,
                body, who);
}

QJsonObject SecretFixture::submit(const QJsonObject &body, const QString &who)
{
    return bodyOrEnd(trySubmit(body, who)).toObject();
}

QString SecretFixture::submitApproved(const QJsonObject &body)
{
    QString id = submit(body).value("id"_L1).toString();
    approve(id);
    return id;
}

QString SecretFixture::change(PlayedAgent &agent, const QJsonObject &body,
                              const QJsonObject &before, const QJsonObject &after)
{
    QString id = submitApproved(body);
    agent.write(agent.claim(u"patch"_s), before, after);
    return id;
}

void SecretFixture::inspect(PlayedAgent &agent, const QString &secretId, const QJsonObject &state)
{
    // A minute passes.
    sql("UPDATE secrets SET keys_known_at = keys_known_at - interval '1 minute'");
    sql("UPDATE sync_jobs SET created_at = created_at - interval '1 minute' WHERE is_automatic");
    bodyOrEnd(send("POST", u"/secrets/%1/refresh"_s.arg(secretId), {}));
    agent.complete(agent.claim(), {{u"secret"_s, state}});
}

Reply SecretFixture::send(const QByteArray &method, const QString &path, const QJsonObject &body,
                          const QString &who)
{
    return call(method, u"/api/v1"_s + path, who,
                method == "DELETE" ? QByteArray() : jsonText(body));
}

QJsonObject SecretFixture::create(const QString &path, const QJsonObject &body)
{
    return bodyOrEnd(send("POST", path, body)).toObject();
}

QJsonValue SecretFixture::read(const QString &path, const QString &who)
{
    return bodyOrEnd(get(u"/api/v1"_s + path, who));
}

QJsonObject SecretFixture::request(const QString &id, const QString &who)
{
    return read(u"/requests/"_s + id, who).toObject();
}

QJsonObject SecretFixture::details(const QString &secretId)
{
    return read(u"/secrets/%1/details"_s.arg(secretId)).toObject();
}

QStringList SecretFixture::listed(const QString &query, const QString &who)
{
    return eachOf(read(u"/secrets?"_s + query, who)["items"_L1], u"secret_ref"_s);
}

QString SecretFixture::secretId(const QString &ref)
{
    const QJsonValue items = read(u"/secrets?ref_prefix="_s + ref)["items"_L1];
    const QStringList refs = eachOf(items, u"secret_ref"_s);
    if (refs.count(ref) != 1)
        qFatal("not one secret %s among: %s", qPrintable(ref), qPrintable(refs.join(u' ')));
    return items[refs.indexOf(ref)]["id"_L1].toString();
}

QString SecretFixture::watchShop(const QJsonObject &rule)
{
    QString project = create(u"/projects"_s, {{u"name"_s, u"shop"_s}}).value("id"_L1).toString();
    const QString path =
        u"/environments/"_s +
        create(u"/environments"_s, {{u"project_id"_s, project}, {u"name"_s, u"prod"_s}})
            .value("id"_L1)
            .toString();
    const QJsonObject target{{u"provider_type"_s, u"vault"_s},
                             {u"secret_ref_prefix"_s, u"shop/"_s}};
    bodyOrEnd(send("PUT", path + u"/targets"_s, {{u"targets"_s, QJsonArray{target}}}));
    bodyOrEnd(send("PUT", path + u"/watch"_s, rule));
    return project;
}

QStringList eachOf(const QJsonValue &objects, const QString &member)
{
    QStringList texts;
    for (const QJsonValue object : objects.toArray())
        texts.append(object[member].toString());
    return texts;
}

QStringList textsOf(const QJsonValue &array)
{
    return array.toVariant().toStringList();
}

} // namespace sb::test
