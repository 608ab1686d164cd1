from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True
    operations = [
        migrations.CreateModel(name="Note", fields=[("text", models.TextField(primary_key=True, serialize=False))]),
    ]
