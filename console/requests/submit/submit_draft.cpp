// The part of SubmitRequestDialog that keeps its draft, without values.
#include "console/requests/submit/submit_request_dialog.h"
#include "shared/api/secret_name.h"

#include <QDataStream>

namespace sb::console {

void SubmitRequestDialog::keepDraft()
{
    const PlaceFields::Texts fields = m_place.texts();
    const QStringList place{fields.cluster, fields.project, fields.environment,
                            m_later->input().text(), fields.unnamedStoreType};
    QStringList texts{fields.provider, m_secret->text()};
    texts << fields.options << place << m_justification->toPlainText() << m_names->toPlainText();
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out << m_patch->isChecked() << texts << m_values->keys() << qint32(place.size())
        << m_values->generated() << m_values->removed() << m_values->asked() << m_several->saved()
        << fields.keptOptions << qint64(m_access->seconds().value_or(0)) << m_whole->isChecked()
        << m_due->text();
    m_store.setLayout(m_draftView, bytes);
}

void SubmitRequestDialog::restoreDraft()
{
    QDataStream in(m_store.layout(m_draftView));
    bool isPatch = true;
    QStringList texts;
    QStringList keys;
    in >> isPatch >> texts >> keys;
    // A draft of another version may have more or fewer texts and options. The first version had
    // three texts, and did not write their number.
    const bool isRead = in.status() == QDataStream::Ok;
    qint32 textCount = 3;
    if (!in.atEnd())
        in >> textCount;
    QJsonObject generated;
    if (!in.atEnd())
        in >> generated;
    QStringList removed;
    if (!in.atEnd())
        in >> removed;
    QJsonObject asked;
    if (!in.atEnd())
        in >> asked;
    QJsonArray further;
    if (!in.atEnd())
        in >> further;
    QJsonObject keptOptions;
    qint64 accessSeconds = 0;
    if (!in.atEnd())
        in >> keptOptions >> accessSeconds;
    bool isWhole = false;
    if (!in.atEnd())
        in >> isWhole;
    QString due;
    if (!in.atEnd())
        in >> due;
    if (!isRead || textCount < 0 || texts.size() < textCount + 4)
        return;
    m_patch->setChecked(isPatch);
    m_read->setChecked(!isPatch);
    const QString provider = texts.takeFirst();
    m_secret->setText(texts.takeFirst());
    m_isPlaceOfPath = !m_secret->text().isEmpty();
    m_names->setPlainText(texts.takeLast());
    m_justification->setPlainText(texts.takeLast());
    const QStringList place = texts.mid(texts.size() - textCount);
    texts.resize(texts.size() - textCount);
    m_place.restore({.provider = provider,
                     .options = texts,
                     .keptOptions = keptOptions,
                     .cluster = place.value(0),
                     .unnamedStoreType = place.value(4),
                     .project = place.value(1),
                     .environment = place.value(2)});
    m_later->input().setText(place.value(3));
    // The form was closed before the server had said what the name means.
    if (!api::isPlainPath(m_secret->text()) && !m_place.hasPlace())
        m_isPlaceOfPath = false;
    m_values->setKeys(keys);
    m_values->setGenerated(generated);
    m_values->setRemoved(removed);
    m_values->setAsked(asked);
    m_whole->setChecked(isWhole);
    m_several->restore(further);
    m_access->setSeconds(accessSeconds);
    m_due->setText(due);
}

} // namespace sb::console
